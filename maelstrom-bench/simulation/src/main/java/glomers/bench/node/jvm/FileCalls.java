package glomers.bench.node.jvm;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Recognizes the library calls that use a file, and puts a call of {@link GuestFiles} before them.
 * Thread-safe.
 */
final class FileCalls {

  // These patterns match a class's simple name, a method, and the start of its descriptor.
  private static final String FILE = "\\(L(java/io/File|java/nio/file/Path);.*";
  private static final String FILE_OR_NAME = "\\(L(java/io/File|java/lang/String);.*";
  private static final String OPENS =
      "(Asynchronous)?FileChannel.open.*|Files.newByteChannel.*|RandomAccessFile.<init>.*";

  private static final Pattern WRITES =
      Pattern.compile(
          String.join(
              "|",
              OPENS,
              "Files.(write|newOutputStream|newBufferedWriter|create(?!Temp)|delete|move|set).*",
              "Files.copy.*Ljava/nio/file/CopyOption;.*",
              "File.(createNewFile|mkdir|delete|renameTo|set).*",
              "(FileOutputStream|FileWriter|PrintStream|PrintWriter|Formatter).<init>"
                  + FILE_OR_NAME,
              "FileHandler.<init>.*",
              "(ObjectMapper|JsonMapper|ObjectWriter).writeValues?" + FILE));

  private static final Pattern READS =
      Pattern.compile(
          String.join(
              "|",
              OPENS,
              "Files.(read|lines|newInputStream|newBufferedReader|newDirectoryStream|list|walk|size|exists|notExists|isRegularFile|isReadable).*",
              "File.(exists|isFile|canRead|length|list).*",
              "(FileInputStream|FileReader).<init>" + FILE_OR_NAME,
              "(Scanner.<init>|(ObjectMapper|JsonMapper|ObjectReader).read\\w+)" + FILE));

  private final Supplier<FileAccess> access;

  /** Null until the first call that uses a file. */
  private FileAccess allowed;

  /**
   * Creates the rules for one program.
   *
   * @param access is called only for a program that has such calls, because it may have to try
   *     tracing
   */
  FileCalls(Supplier<FileAccess> access) {
    this.access = access;
  }

  static boolean usesFile(ClassDesc owner, String name, MethodTypeDesc type) {
    return matches(WRITES, owner, name, type) || matches(READS, owner, name, type);
  }

  private static boolean matches(Pattern calls, ClassDesc owner, String name, MethodTypeDesc type) {
    String inPackage = owner.isClassOrInterface() ? owner.packageName() : "";
    return (inPackage.startsWith("java.") || inPackage.startsWith("tools.jackson."))
        && calls.matcher(owner.displayName() + "." + name + type.descriptorString()).matches();
  }

  /** Emits the code that precedes a call. It leaves the operand stack unchanged. */
  synchronized void guard(CodeBuilder code, InvokeInstruction call) {
    ClassDesc owner = call.owner().asSymbol();
    String name = call.name().stringValue();
    if (!usesFile(owner, name, call.typeSymbol())) {
      return;
    }
    if (allowed == null) {
      allowed = access.get();
    }
    if (allowed == FileAccess.READ_OR_WRITE && matches(READS, owner, name, call.typeSymbol())) {
      emit(code, "beforeRead");
    }
    if (allowed != FileAccess.UNRESTRICTED && matches(WRITES, owner, name, call.typeSymbol())) {
      emit(code, allowed == FileAccess.READ_ONLY ? "refuse" : "beforeWrite");
    }
  }

  private static void emit(CodeBuilder code, String method) {
    code.invokestatic(CallRewrites.describe(GuestFiles.class), method, ConstantDescs.MTD_void);
  }
}
