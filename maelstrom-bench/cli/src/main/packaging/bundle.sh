#!/bin/sh
# Makes the bench with a Java of its own, for the system that this runs on: target/bundle/maelstrom-bench, packed beside it.
set -e
CDPATH= cd "${0%/*}/../../../../.."

. maelstrom-core/src/main/packaging/find-jdk.sh
find_jdk javac
bundle=$PWD/target/bundle/maelstrom-bench
rm -rf target/bundle
mkdir -p "$bundle/bin"

# What the bench uses, and what its compiler needs to read jars. Classes stay as they are: the archive packs them better.
"$jdk/bin/jlink" --output "$bundle/java" --strip-java-debug-attributes --no-header-files --no-man-pages --exclude-files '/jdk.compiler/lib/ct.sym' \
  --add-modules java.logging,java.net.http,java.sql,jdk.compiler,jdk.httpserver,jdk.jdwp.agent,jdk.management,jdk.security.auth,jdk.unsupported,jdk.zipfs
# Nodes that are Java source files start from it.
"$bundle/java/bin/java" -Xshare:dump > /dev/null

cp maelstrom-bench/target/maelstrom-bench.jar "$bundle/bin/maelstrom-bench"
ln -s maelstrom-bench "$bundle/bin/maelstrom"
ln -s bin/maelstrom-bench "$bundle/maelstrom"
cp target/course.txt maelstrom-bench/cli/src/main/packaging/README.txt "$bundle"
# The licences of what the jar contains, and where its sources are. Java's own are in java/legal.
mkdir "$bundle/legal"
(CDPATH= cd "$bundle/legal" && "$jdk/bin/jar" --list --file ../bin/maelstrom-bench \
  | grep -iE '(license|notice)[^/]*$|/pom.xml$' | grep -v 'class$' | xargs "$jdk/bin/jar" --extract --file ../bin/maelstrom-bench)
(CDPATH= cd maelstrom-bench/cli && GLOMERS_TRAIN=1 "$bundle/bin/maelstrom-bench" suite src/main/packaging/training.txt --simulate --runs 4) \
  > target/bundle/training.log 2>&1 || { cat target/bundle/training.log >&2; exit 1; }

archive=target/bundle/maelstrom-bench-$(uname -s)-$(uname -m).tar.gz
tar -C target/bundle -czf "$archive" maelstrom-bench
du -sh "$bundle" "$archive"
