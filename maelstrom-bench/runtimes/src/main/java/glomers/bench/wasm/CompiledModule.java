package glomers.bench.wasm;

import glomers.bench.text.PlainText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.function.Function;
import run.endive.compiler.InterpreterFallback;
import run.endive.compiler.MachineFactoryCompiler;
import run.endive.runtime.HostFunction;
import run.endive.runtime.ImportValues;
import run.endive.runtime.Instance;
import run.endive.runtime.Machine;
import run.endive.runtime.Memory;
import run.endive.wasi.WasiPreview1;
import run.endive.wasi.WasiPreview1_ModuleFactory;
import run.endive.wasm.Encoding;
import run.endive.wasm.Parser;
import run.endive.wasm.WasmEngineException;
import run.endive.wasm.WasmModule;
import run.endive.wasm.WasmWriter;
import run.endive.wasm.types.MemoryLimits;
import run.endive.wasm.types.RawSection;
import run.endive.wasm.types.SectionId;

/**
 * A WebAssembly module, compiled to JVM classes that all instances share.
 *
 * @param memory the module's memory limits, capped at the limit for a node
 */
record CompiledModule(
    WasmModule module, Function<Instance, Machine> machines, MemoryLimits memory) {

  /** The name of a WASI program's entry point. */
  static final String START = "_start";

  static final int PAGES_PER_MEGABYTE = (1 << 20) / Memory.PAGE_SIZE;

  /** An empty function body: its length, no locals, {@code unreachable}, {@code end}. */
  private static final byte[] NO_CODE = {3, 0, 0, 0x0b};

  /**
   * Compiles a module, unless it is cached.
   *
   * @throws IllegalArgumentException if the module is not a runnable WASI program
   */
  static CompiledModule of(byte[] bytes, int memoryMegabytes, ClassCache classes) {
    try {
      if (classes.isEmpty()) {
        WasmModule whole = parse(bytes);
        try {
          compile(whole, InterpreterFallback.FAIL, classes);
        } catch (WasmEngineException e) {
          // Some function exceeds the JVM's method size limit and must be interpreted, so keep the
          // function bodies.
          return of(whole, compile(whole, InterpreterFallback.SILENT, null), memoryMegabytes);
        }
      }
      WasmModule module = parse(withoutCode(bytes));
      return of(module, compile(module, InterpreterFallback.FAIL, classes), memoryMegabytes);
    } catch (WasmEngineException e) {
      throw new IllegalArgumentException("not a WebAssembly module: " + e.getMessage(), e);
    }
  }

  private static WasmModule parse(byte[] bytes) {
    return Parser.builder().build().parse(() -> new ByteArrayInputStream(bytes));
  }

  private static Function<Instance, Machine> compile(
      WasmModule module, InterpreterFallback fallback, ClassCache classes) {
    return MachineFactoryCompiler.builder(module)
        .withInterpreterFallback(fallback)
        .withCache(classes)
        .compile();
  }

  /**
   * Strips the function bodies, which the compiled classes replace. For a 3 MB module, parsing them
   * takes a second and keeping them takes 100 MB.
   */
  private static byte[] withoutCode(byte[] module) {
    var outline = new WasmWriter();
    Parser.parseWithoutDecoding(
        module,
        section -> {
          byte[] content = ((RawSection) section).contents();
          if (section.sectionId() == SectionId.CODE) {
            int functions = (int) Encoding.readVarUInt32(ByteBuffer.wrap(content));
            var none = new ByteArrayOutputStream();
            WasmWriter.writeVarUInt32(none, functions);
            for (int i = 0; i < functions; i++) {
              none.writeBytes(NO_CODE);
            }
            content = none.toByteArray();
          }
          outline.writeSection(section.sectionId(), content);
        });
    return outline.bytes();
  }

  /** Creates the compiled module after checking that it can run. */
  private static CompiledModule of(
      WasmModule module, Function<Instance, Machine> machines, int memoryMegabytes) {
    MemoryLimits wanted =
        module
            .memorySection()
            .filter(section -> section.memoryCount() > 0)
            .map(section -> section.getMemory(0).limits())
            .orElseGet(() -> new MemoryLimits(0, 0));
    int maxPages = memoryMegabytes * PAGES_PER_MEGABYTE;
    if (wanted.initialPages() > maxPages) {
      throw new IllegalArgumentException(
          PlainText.format(
              "the module needs %d MB of memory, but --node-memory is %d",
              Math.ceilDiv(wanted.initialPages(), PAGES_PER_MEGABYTE), memoryMegabytes));
    }
    int pages = Math.min(wanted.maximumPages(), maxPages);
    var compiled =
        new CompiledModule(module, machines, new MemoryLimits(wanted.initialPages(), pages));
    Instance trial;
    try {
      WasiPreview1 library = WasiPreview1.builder().build();
      trial = compiled.instantiate(WasiPreview1_ModuleFactory.toHostFunctions(library));
    } catch (WasmEngineException e) {
      throw new IllegalArgumentException(
          e.getMessage() + ". Compile it for WASI preview 1, without threads", e);
    }
    try {
      trial.export(START);
    } catch (WasmEngineException e) {
      throw new IllegalArgumentException(
          "no function " + START + ". Compile a program that has a main function, and target WASI",
          e);
    }
    return compiled;
  }

  /** Creates an instance, without calling its entry point. */
  Instance instantiate(HostFunction[] functions) {
    return Instance.builder(module)
        .withImportValues(ImportValues.builder().addFunction(functions).build())
        .withMachineFactory(machines)
        .withMemoryFactory(FlatMemory::new)
        .withMemoryLimits(memory)
        .withStart(false)
        .build();
  }

  boolean opensFiles() {
    return module.importSection().stream().anyMatch(wanted -> wanted.name().equals("path_open"));
  }

  /** Returns a function's name, or its index if it has no name. */
  String functionName(int number) {
    String name = module.nameSection() == null ? null : module.nameSection().nameOfFunction(number);
    return name == null ? "number " + number : name;
  }
}
