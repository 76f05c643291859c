# Lets one build of a checkout run at a time. macOS has no flock command, so the lock is a queue of named pipes.
#
# A build opens a pipe of its own, appends the pipe's name to the queue, and waits for every build that is listed before it. Nothing
# is written to a pipe, so reading it blocks until the build and all its child processes have ended, even if they were killed. No
# build ever has to decide that another one is dead, and appending is atomic, so two builds cannot both proceed.
# shellcheck shell=dash

# Waits for all earlier builds. The calling shell and its children then hold the lock until they have ended.
acquire_build_lock() {
  local queue=target/build-queue pipe
  # The checkout may be on a file system without named pipes, such as a folder that a virtual machine shares.
  if ! own_pipe=$(mktemp -u /tmp/glomers-build.XXXXXXXX) || ! mkfifo "$own_pipe"; then
    echo "Cannot create the build lock in /tmp. Start no other build of this checkout until this one has ended." >&2
    return 0
  fi
  trap 'rm -f "$own_pipe"' EXIT
  # A shell runs a trap only after its current command, so the pipe is not removed while Maven still runs.
  trap 'exit 130' HUP INT TERM
  exec 9<> "$own_pipe"

  mkdir -p target && printf '%s\n' "$own_pipe" >> $queue || exit
  # Waiting for the newest build first gives each pipe one reader at a time. On macOS, a second reader can miss the end of a pipe.
  local newest_first='' is_announced=false
  while IFS= read -r pipe && [ "$pipe" != "$own_pipe" ]; do
    newest_first="$pipe $newest_first"
  done < $queue
  for pipe in $newest_first; do
    # A build that has ended has no pipe, and another user's pipe cannot be opened.
    if [ ! -p "$pipe" ] || [ ! -O "$pipe" ]; then continue; fi
    $is_announced || echo "Waiting for another make command that is running Maven in this checkout."
    is_announced=true
    await_end_of "$pipe" 2> /dev/null || [ ! -p "$pipe" ] || exit # the pipe may disappear before it is open
    rm -f "$pipe" # a killed build leaves its pipe behind
  done
}

# Blocks until no process has the pipe open for writing.
await_end_of() (
  pipe=$1
  # Opening a pipe for reading would block if it had no writer, so this function briefly is one.
  exec 8<> "$pipe"
  exec < "$pipe" 8>&-
  cat
)
