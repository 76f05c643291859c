package glomers.bench.node;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.InstantSource;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Timer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.StampedLock;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.BaseStream;

/**
 * The JDK methods that a simulated Java node cannot call directly, because they read the real
 * clock, block, use another thread or exit. Each rule redirects its calls to {@link GuestSystem}.
 * Thread-safe.
 */
final class InterceptedCalls {

  private static final ClassDesc SYSTEM = describe(GuestSystem.class);
  private static final ClassDesc CLOCK = describe(Clock.class);

  /**
   * A rule for some methods of a type and of its subtypes.
   *
   * @param rewrite emits the code that replaces a call, whose arguments are on the stack
   */
  private record Rule(
      Class<?> owner, Pattern methods, BiConsumer<CodeBuilder, InvokeInstruction> rewrite) {

    Rule(Class<?> owner, String methods, BiConsumer<CodeBuilder, InvokeInstruction> rewrite) {
      this(owner, Pattern.compile(methods), rewrite);
    }
  }

  private static final List<Rule> RULES =
      List.of(
          new Rule(System.class, "exit|nanoTime|currentTimeMillis", InterceptedCalls::replace),
          new Rule(Runtime.class, "exit|halt|addShutdownHook", InterceptedCalls::replace),
          new Rule(InstantSource.class, "system(UTC|DefaultZone)?", InterceptedCalls::replace),
          new Rule(Temporal.class, "now", InterceptedCalls::passClock),
          new Rule(Date.class, "<init>", InterceptedCalls::passMillis),
          new Rule(Thread.class, "sleep", InterceptedCalls::replace),
          new Rule(TimeUnit.class, "sleep", InterceptedCalls::replace),
          new Rule(LockSupport.class, "parkNanos", InterceptedCalls::replace),
          new Rule(Future.class, "get|join", InterceptedCalls::requireReady),
          new Rule(CountDownLatch.class, "await", InterceptedCalls::requireReady),
          new Rule(Semaphore.class, "acquire.*", InterceptedCalls::acquireInterruptibly),
          new Rule(Semaphore.class, "tryAcquire", InterceptedCalls::requireReadyIfTimed),
          new Rule(BlockingQueue.class, "take.*", InterceptedCalls::requireReady),
          new Rule(BlockingQueue.class, "poll.*", InterceptedCalls::requireReadyIfTimed),
          new Rule(Lock.class, "lock", InterceptedCalls::lockInterruptibly),
          new Rule(StampedLock.class, "readLock|writeLock", InterceptedCalls::lockInterruptibly),
          new Rule(Object.class, "wait", InterceptedCalls::refuseWaiting),
          new Rule(Condition.class, "await.*", InterceptedCalls::refuseWaiting),
          new Rule(CyclicBarrier.class, "await", InterceptedCalls::refuseWaiting),
          new Rule(Phaser.class, "arriveAndAwaitAdvance|await.*", InterceptedCalls::refuseWaiting),
          new Rule(LockSupport.class, "park|parkUntil", InterceptedCalls::refuseWaiting),
          new Rule(Thread.class, "join", InterceptedCalls::refuseWaiting),
          new Rule(Thread.class, "start|startVirtualThread", InterceptedCalls::refuseThread),
          new Rule(Thread.Builder.class, "start", InterceptedCalls::refuseThread),
          new Rule(Timer.class, "<init>", InterceptedCalls::refuseThread),
          new Rule(Executors.class, "new.*", InterceptedCalls::refuseThread),
          new Rule(ThreadPoolExecutor.class, "<init>", InterceptedCalls::refuseThread),
          new Rule(ForkJoinPool.class, "<init>|commonPool", InterceptedCalls::refuseThread),
          new Rule(ForkJoinTask.class, "fork|invokeAll", InterceptedCalls::refuseThread),
          new Rule(Collection.class, "parallelStream", InterceptedCalls::refuseThread),
          new Rule(BaseStream.class, "parallel", InterceptedCalls::refuseThread),
          new Rule(CompletionStage.class, ".*Timeout|.*Executor", InterceptedCalls::refuseThread),
          new Rule(CompletionStage.class, ".*Async", InterceptedCalls::refuseDefaultExecutor),
          new Rule(IO.class, "readln", InterceptedCalls::refuseInput));

  private record Member(ClassDesc owner, String name, MethodTypeDesc type) {}

  private final ClassLoader loader;
  private final Map<Member, Optional<Rule>> ruleByMember = new ConcurrentHashMap<>();

  /**
   * Creates the rules for one program.
   *
   * @param loader finds the program's classes, which may inherit an intercepted method
   */
  InterceptedCalls(ClassLoader loader) {
    this.loader = loader;
  }

  boolean intercepts(DirectMethodHandleDesc method) {
    MethodTypeDesc type = MethodTypeDesc.ofDescriptor(method.lookupDescriptor());
    return ruleFor(new Member(method.owner(), method.methodName(), type)).isPresent();
  }

  /** Emits a call, or its replacement if it is intercepted. */
  void emit(CodeBuilder code, InvokeInstruction call) {
    ruleFor(new Member(call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol()))
        .ifPresentOrElse(rule -> rule.rewrite.accept(code, call), () -> code.with(call));
  }

  /** Emits a field access, which is refused for {@code System.in}. */
  void emit(CodeBuilder code, FieldInstruction access) {
    if (access.name().equalsString("in") && access.owner().matches(describe(System.class))) {
      refuseInput(code, access);
    } else {
      code.with(access);
    }
  }

  private Optional<Rule> ruleFor(Member member) {
    return ruleByMember.computeIfAbsent(
        member,
        _ ->
            RULES.stream()
                .filter(rule -> rule.methods.matcher(member.name).matches())
                .filter(rule -> isJdkMemberOf(rule.owner, member))
                .findFirst());
  }

  /** Returns whether a member belongs to a type or a subtype, and the program did not write it. */
  private boolean isJdkMemberOf(Class<?> type, Member member) {
    String descriptor = member.owner.descriptorString();
    if (member.name.equals(ConstantDescs.INIT_NAME)) {
      return descriptor.startsWith("Ljava/")
          && load(descriptor).filter(type::isAssignableFrom).isPresent();
    }
    return load(descriptor).filter(type::isAssignableFrom).stream()
        .flatMap(owner -> Arrays.stream(owner.getMethods()))
        .filter(method -> method.getName().equals(member.name))
        .anyMatch(method ->
            method.getDeclaringClass().getClassLoader() == null
                && parametersOf(method).equals(member.type.parameterList()));
  }

  private Optional<Class<?>> load(String descriptor) {
    try {
      return Optional.of(
          MethodType.fromMethodDescriptorString("()" + descriptor, loader).returnType());
    } catch (TypeNotPresentException | LinkageError e) {
      return Optional.empty(); // the program cannot load this class either
    }
  }

  private static List<ClassDesc> parametersOf(Method method) {
    return Arrays.stream(method.getParameterTypes()).map(InterceptedCalls::describe).toList();
  }

  private static ClassDesc describe(Class<?> type) {
    return type.describeConstable().orElseThrow();
  }

  /** Calls the method of the same name in {@link GuestSystem}. */
  private static void replace(CodeBuilder code, InvokeInstruction call) {
    MethodTypeDesc type =
        call.opcode() == Opcode.INVOKESTATIC
            ? call.typeSymbol()
            : call.typeSymbol().insertParameterTypes(0, call.owner().asSymbol());
    code.invokestatic(SYSTEM, call.name().stringValue(), type);
  }

  /** Turns {@code now()} and {@code now(zone)} into {@code now(clock)}. */
  private static void passClock(CodeBuilder code, InvokeInstruction call) {
    MethodTypeDesc type = call.typeSymbol();
    if (!type.parameterList().contains(CLOCK)) {
      String factory = type.parameterCount() == 0 ? "systemDefaultZone" : "system";
      code.invokestatic(SYSTEM, factory, type.changeReturnType(CLOCK));
    }
    code.invokestatic(call.owner().asSymbol(), "now", MethodTypeDesc.of(type.returnType(), CLOCK));
  }

  /** Turns {@code new Date()} into {@code new Date(millis)}. */
  private static void passMillis(CodeBuilder code, InvokeInstruction call) {
    MethodTypeDesc type = call.typeSymbol();
    if (type.parameterCount() == 0) {
      code.invokestatic(SYSTEM, "currentTimeMillis", MethodTypeDesc.of(ConstantDescs.CD_long));
      type = type.insertParameterTypes(0, ConstantDescs.CD_long);
    }
    code.invokespecial(call.owner().asSymbol(), ConstantDescs.INIT_NAME, type);
  }

  /** Checks the call's receiver, which lies below its arguments on the stack. */
  private static void requireReady(CodeBuilder code, InvokeInstruction call) {
    List<TypeKind> kinds = call.typeSymbol().parameterList().stream().map(TypeKind::from).toList();
    int[] slots = kinds.stream().mapToInt(code::allocateLocal).toArray();
    for (int i = slots.length - 1; i >= 0; i--) {
      code.storeLocal(kinds.get(i), slots[i]);
    }
    code.dup()
        .invokestatic(
            SYSTEM,
            "requireReady",
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object));
    for (int i = 0; i < slots.length; i++) {
      code.loadLocal(kinds.get(i), slots[i]);
    }
    code.with(call);
  }

  private static void requireReadyIfTimed(CodeBuilder code, InvokeInstruction call) {
    if (call.typeSymbol().parameterList().contains(describe(TimeUnit.class))) {
      requireReady(code, call);
    } else {
      code.with(call);
    }
  }

  /** Lets the {@link Watchdog} end a deadlock, such as the upgrade of a read lock. */
  private static void lockInterruptibly(CodeBuilder code, InvokeInstruction call) {
    code.invoke(
        call.opcode(),
        call.owner().asSymbol(),
        call.name() + "Interruptibly",
        call.typeSymbol(),
        call.isInterface());
  }

  private static void acquireInterruptibly(CodeBuilder code, InvokeInstruction call) {
    var acquire =
        code.constantPool().methodRefEntry(call.owner().asSymbol(), "acquire", call.typeSymbol());
    requireReady(code, InvokeInstruction.of(call.opcode(), acquire));
  }

  /** Allows an explicit executor, because a node cannot create one that has threads. */
  private static void refuseDefaultExecutor(CodeBuilder code, InvokeInstruction call) {
    if (call.typeSymbol().parameterList().contains(describe(Executor.class))) {
      code.with(call);
    } else {
      refuseThread(code, call);
    }
  }

  // A refusal throws. The original instruction follows it only so that the code stays verifiable.

  private static void refuseWaiting(CodeBuilder code, CodeElement original) {
    code.invokestatic(SYSTEM, "refuseWaiting", ConstantDescs.MTD_void).with(original);
  }

  private static void refuseThread(CodeBuilder code, CodeElement original) {
    code.invokestatic(SYSTEM, "refuseThread", ConstantDescs.MTD_void).with(original);
  }

  private static void refuseInput(CodeBuilder code, CodeElement original) {
    code.invokestatic(SYSTEM, "refuseInput", ConstantDescs.MTD_void).with(original);
  }
}
