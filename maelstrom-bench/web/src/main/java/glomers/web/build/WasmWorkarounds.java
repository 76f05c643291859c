package glomers.web.build;

import org.teavm.model.BasicBlock;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.FieldHolder;
import org.teavm.model.GenericValueType;
import org.teavm.model.Instruction;
import org.teavm.model.MethodDescriptor;
import org.teavm.model.MethodReference;
import org.teavm.model.instructions.BinaryInstruction;
import org.teavm.model.instructions.BinaryOperation;
import org.teavm.model.instructions.IntegerConstantInstruction;
import org.teavm.model.instructions.InvocationType;
import org.teavm.model.instructions.InvokeInstruction;
import org.teavm.vm.spi.TeaVMHost;
import org.teavm.vm.spi.TeaVMPlugin;

/** Avoids two bugs of TeaVM 0.16 that only show with its WebAssembly GC backend. */
public final class WasmWorkarounds implements TeaVMPlugin, ClassHolderTransformer {

  /** The class of the maps that {@code Map.copyOf} returns. The spelling is TeaVM's. */
  private static final String IMMUTABLE_MAP = "java.util.TemplateCollections$NEtriesMap";

  private static final MethodDescriptor GET =
      new MethodDescriptor("get", Object.class, Object.class);

  @Override
  public void install(TeaVMHost host) {
    host.add(this);
  }

  @Override
  public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
    type.getFields().forEach(WasmWorkarounds::completeGenericType);
    if (type.getName().equals(IMMUTABLE_MAP)) {
      for (BasicBlock block : type.getMethod(GET).getProgram().getBasicBlocks()) {
        for (Instruction instruction : block) {
          if (instruction instanceof BinaryInstruction remainder
              && remainder.getOperation() == BinaryOperation.MODULO) {
            avoidZeroDivisor(remainder);
          }
        }
      }
    }
  }

  /** The compiler crashes on a reflectable field that has no generic signature. */
  private static void completeGenericType(FieldHolder field) {
    if (field.getGenericType() == null) {
      field.setGenericType(
          GenericValueType.parse(field.getType().toString(), new GenericValueType.ParsePosition()));
    }
  }

  /**
   * Turns {@code hash % size} into {@code hash % Math.max(size, 1)}. For an empty map, the former
   * is 0 in JavaScript, but traps in WebAssembly.
   */
  private static void avoidZeroDivisor(BinaryInstruction remainder) {
    IntegerConstantInstruction one = new IntegerConstantInstruction();
    one.setConstant(1);
    one.setReceiver(remainder.getProgram().createVariable());
    InvokeInstruction max = new InvokeInstruction();
    max.setType(InvocationType.SPECIAL);
    max.setMethod(new MethodReference(Math.class, "max", int.class, int.class, int.class));
    max.setArguments(remainder.getSecondOperand(), one.getReceiver());
    max.setReceiver(remainder.getProgram().createVariable());
    remainder.insertPrevious(one);
    remainder.insertPrevious(max);
    remainder.setSecondOperand(max.getReceiver());
  }
}
