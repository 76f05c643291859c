#!/bin/sh
# Finds a JDK 25 or newer by looking at the `release` files that JDKs carry, which costs no extra JVM; and a locale in
# which it can open every file.
# Read by other scripts, and part of each executable jar.

# Whether the Java in directory $1 is new enough, and has the program $2, if one is named.
is_new_enough() {
  [ -x "$1/bin/${2:-java}" ] && [ -r "$1/release" ] || return 1
  while IFS='="' read -r key _ version _; do
    if [ "$key" = JAVA_VERSION ]; then
      version=${version%%[!0-9]*}
      [ "${version:-0}" -ge 25 ]
      return
    fi
  done <"$1/release"
  return 1
}

# Sets `jdk` to the directory of one that is new enough, and has the program $1, if one is named; fails if there is none.
find_jdk() {
  on_path=$(command -v java 2>/dev/null) && on_path=$(readlink -f "$on_path" 2>/dev/null)
  for folder in "$JAVA_HOME" "${on_path%/bin/java}" /usr/lib/jvm/* /usr/lib64/jvm/* /usr/java/* /opt/*jdk* /opt/java/* \
    "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/* "$HOME"/.gradle/jdks/* "$HOME"/.gradle/jdks/*/* \
    "$HOME"/.asdf/installs/java/* "$HOME"/.local/share/mise/installs/java/* \
    /Library/Java/JavaVirtualMachines/* "$HOME"/Library/Java/JavaVirtualMachines/* \
    /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk /usr/local/opt/openjdk*/libexec/openjdk.jdk \
    /home/linuxbrew/.linuxbrew/opt/openjdk*/libexec "$GLOMERS_JDK" \
    "$JAVA25_HOME" "$JAVA_25_HOME" "$JAVA_HOME_25_X64" "$JAVA_HOME_25_ARM64" /usr/jdk/* \
    "$HOME"/.m2/jdks/* "$HOME"/.jbang/cache/jdks/* "$HOME"/.jabba/jdk/* "$HOME"/.jenv/versions/*; do
    # On macOS it lies deeper.
    for jdk in "$folder" "$folder/Contents/Home"; do
      if is_new_enough "$jdk" "$1"; then
        return 0
      fi
    done
  done
  # Maven's toolchains come last, because reading them starts a process.
  jdk=$(sed -n 's,.*<jdkHome>\(.*\)</jdkHome>.*,\1,p' "$HOME/.m2/toolchains.xml" 2>/dev/null | while read -r folder; do
    is_new_enough "$folder" "$1" && echo "$folder" && break
  done)
  [ -n "$jdk" ]
}

# Says that $1 needs a JDK, and how to get one on this system.
ask_for_jdk() {
  how='https://adoptium.net/temurin/releases/?version=25'
  for command in 'dnf install java-25-openjdk-devel' 'zypper install java-25-openjdk-devel' 'pacman -S jdk-openjdk' \
    'apk add openjdk25-jdk' 'brew install openjdk'; do
    command -v "${command%% *}" >/dev/null && how=$command
  done
  # Older releases of Debian and Ubuntu have no such package.
  apt-cache show openjdk-25-jdk >/dev/null 2>&1 && how='apt-get install openjdk-25-jdk'
  echo "$1 needs a JDK 25 or newer, with javac. Install one, or set JAVA_HOME to it:
  $how" >&2
}

# Java opens a file only if the locale knows the letters of its name. The locale C, which containers and cron have, knows
# only ASCII; and so does one that is named, but not installed.
set_locale() {
  case $(locale charmap 2>/dev/null) in
    '' | ANSI_X3.4-1968) export LC_ALL=C.UTF-8 ;;
    # On macOS, which has had C.UTF-8 only since version 15.
    US-ASCII) export LC_ALL=en_US.UTF-8 ;;
  esac
}
