
# What follows this script is a jar: the file runs as a program and as `java -jar` alike. The script sets
# the JVM up for a small process, one of many.

# The name that it was called by may be a link to it.
self=$0
[ ! -L "$0" ] || self=$(readlink -f "$0")

# A bundle has a Java of its own, beside the folder of its programs.
jdk=$(CDPATH= cd "${self%/*}/../java" 2>/dev/null && pwd)
# The bench compiles nodes; a node itself does without a compiler.
if ! is_new_enough "$jdk" && ! find_jdk javac && ! find_jdk; then
  ask_for_jdk "$0"
  exit 127
fi

set_locale

# Jars that the bench starts find a Java at last here, on a machine that has no other.
export GLOMERS_JDK="$jdk"

# STDOUT belongs to messages: what the JVM itself has to say goes to STDERR, and only errors at that.
# Performance data, a file that JVMs fight over, is switched off. A cache that is missing is
# passed over without a word. An exception keeps its message and its trace however often it is thrown.
cache=${self%.jar}.aot
if [ -n "$GLOMERS_TRAIN" ]; then
  sharing=-XX:AOTCacheOutput=$cache
  # Before 25.0.5, a cache holds machine code for this processor, and crashes the JVM on an older one (JDK-8388703).
  jvm_options="$jvm_options -XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching"
elif [ -r "$cache" ]; then
  sharing=-XX:AOTCache=$cache
else
  sharing=-Xshare:auto
fi
# A cache serves only under options like those it was made with, and a JVM with too small a heap for it gives up. What the
# environment asks for comes last, and so counts.
case " $GLOMERS_JVM_OPTIONS" in
  *" -Xm"*) sharing=-Xshare:auto ;;
  *" -XX:+Use"*GC*) sharing=-Xshare:auto jvm_options="$jvm_options -XX:-UseSerialGC -XX:-UseParallelGC" ;;
esac
if [ -n "$GLOMERS_TRAIN" ] && [ "$sharing" = -Xshare:auto ]; then
  echo "Skipped the training, because a program uses no ahead-of-time cache if GLOMERS_JVM_OPTIONS sets a memory size or a garbage collector: $GLOMERS_JVM_OPTIONS" >&2
  exit 0
fi
# A jar without classes of its own sets glomers_libraries to the rest of its class path.
exec "$jdk/bin/java" -XX:-UsePerfData -XX:+DisplayVMOutputToStderr -XX:-OmitStackTraceInFastThrow \
  -Xlog:disable -Xlog:all=error:stderr -Xlog:aot=off:stderr -Xlog:cds=off:stderr \
  "$sharing" $jvm_options $GLOMERS_JVM_OPTIONS "-Dglomers.program=$0" -cp "$self$glomers_libraries" "$main_class" "$@"
