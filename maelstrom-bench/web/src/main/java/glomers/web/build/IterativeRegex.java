package glomers.web.build;

import java.util.List;
import java.util.Set;
import org.teavm.model.AccessLevel;
import org.teavm.model.BasicBlock;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.Instruction;
import org.teavm.model.MethodDescriptor;
import org.teavm.model.MethodHolder;
import org.teavm.model.MethodReference;
import org.teavm.model.ValueType;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.model.emit.ValueEmitter;
import org.teavm.model.instructions.IntegerConstantInstruction;
import org.teavm.model.instructions.InvokeInstruction;
import org.teavm.vm.spi.TeaVMHost;
import org.teavm.vm.spi.TeaVMPlugin;

/**
 * Keeps regular expressions from overflowing the stack on long strings.
 *
 * <p>TeaVM repeats an element in a loop only if the element is a <i>leaf</i>, which has a fixed
 * width. A dot or a negated class may match a surrogate pair, so TeaVM recurses once per character
 * for {@code .*?}, {@code \S+} and {@code [^"]*}, whereas the JDK loops. This plugin makes both
 * elements leaves that match one UTF-16 code unit. A surrogate pair then counts as two characters,
 * which matters only to a bounded repetition.
 *
 * <p>The dot of {@code DOTALL} must become a leaf too. TeaVM does not backtrack into a repeated
 * leaf that precedes a dot of the original kind, so {@code (?s)\S*.} would not match {@code ab}.
 */
public final class IterativeRegex implements TeaVMPlugin, ClassHolderTransformer {

  private static final String PATTERN = "java.util.regex.Pattern";
  private static final String DOT = "java.util.regex.DotSet";
  private static final String DOT_ALL = "java.util.regex.DotAllSet";
  private static final String LEAF = "java.util.regex.LeafSet";
  private static final String LINE_TERMINATOR = "java.util.regex.AbstractLineTerminator";

  /** The methods by which the compiler of patterns decides that a class is not a leaf. */
  private static final Set<String> SURROGATE_TESTS =
      Set.of("hasLowHighSurrogates", "mayContainSupplCodepoints");

  @Override
  public void install(TeaVMHost host) {
    host.add(this);
  }

  @Override
  public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
    if (type.getName().equals(PATTERN)) {
      type.getMethods().stream()
          .filter(method -> method.getName().equals("processRangeSet"))
          .forEach(IterativeRegex::ignoreSurrogates);
    } else if (type.getName().equals(DOT) || type.getName().equals(DOT_ALL)) {
      makeLeaf(type, context);
    }
  }

  private static void ignoreSurrogates(MethodHolder method) {
    for (BasicBlock block : method.getProgram().getBasicBlocks()) {
      for (Instruction instruction : block) {
        if (instruction instanceof InvokeInstruction call
            && SURROGATE_TESTS.contains(call.getMethod().getName())) {
          var no = new IntegerConstantInstruction();
          no.setReceiver(call.getReceiver());
          call.replace(no);
        }
      }
    }
  }

  /** Changes the dot's superclass, and replaces its matching with the one method of a leaf. */
  private static void makeLeaf(ClassHolder dot, ClassHolderTransformerContext context) {
    dot.setParent(LEAF);
    for (MethodHolder method : List.copyOf(dot.getMethods())) {
      if (method.getName().equals("<init>")) {
        callLeafConstructor(method);
      } else if (!method.getName().equals("getName")) {
        dot.removeMethod(method);
      }
    }

    // accepts(index, text) returns the width of the match, or -1.
    var accepts =
        new MethodHolder(new MethodDescriptor("accepts", int.class, CharSequence.class, int.class));
    accepts.setLevel(AccessLevel.PUBLIC);
    dot.addMethod(accepts);
    ProgramEmitter code = ProgramEmitter.create(accepts, context.getHierarchy());
    if (dot.getName().equals(DOT)) {
      rejectLineTerminator(dot, code);
    }
    code.constant(1).returnValue();
  }

  private static void rejectLineTerminator(ClassHolder dot, ProgramEmitter code) {
    ValueEmitter character =
        code.var(2, CharSequence.class).invokeVirtual("charAt", char.class, code.var(1, int.class));
    ValueEmitter endsLine =
        code.var(0, dot)
            .getField("lt", ValueType.object(LINE_TERMINATOR))
            .invokeVirtual("isLineTerminator", boolean.class, character.cast(int.class));
    code.when(endsLine.isTrue()).thenDo(() -> code.constant(-1).returnValue());
  }

  private static void callLeafConstructor(MethodHolder constructor) {
    for (BasicBlock block : constructor.getProgram().getBasicBlocks()) {
      for (Instruction instruction : block) {
        if (instruction instanceof InvokeInstruction call
            && call.getMethod().getName().equals("<init>")) {
          call.setMethod(new MethodReference(LEAF, call.getMethod().getDescriptor()));
        }
      }
    }
  }
}
