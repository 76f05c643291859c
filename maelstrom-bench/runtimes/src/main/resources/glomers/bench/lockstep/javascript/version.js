// Decides whether the prelude has been tested with this version of Node.js.
'use strict';

const OLDEST_MAJOR = 18;
const NEWEST_MAJOR = 26;

// A minor release can add a native file operation, which would bypass the prelude and change the host's files.
const KNOWN_FILE_OPERATIONS = `
  access chmod chown close copyFile cpSyncCheckPaths cpSyncCopyDir cpSyncOverrideFile existsSync fchmod fchown fdatasync fstat
  fsync ftruncate futimes getFormatOfExtensionlessFile internalModuleReadJSON internalModuleStat lchown legacyMainResolve link
  lstat lutimes mkdir mkdtemp mkstemp open openFileHandle read readBuffers readdir readdirRecursive readFileUtf8 readlink realpath
  rename rmdir rmSync stat statfs symlink unlink utimes writeBuffer writeBuffers writeFileUtf8 writeString
  CpDirJob FileHandle FSReqCallback ReadFileJob StatWatcher WriteFileJob`.split(/\s+/);

/** @param {Record<string, unknown>} binding the native part of the module fs */
exports.isTested = (binding) => {
  const major = Number.parseInt(process.versions.node);
  const operations = Object.keys(binding).filter((name) => typeof binding[name] === 'function');
  return major >= OLDEST_MAJOR && major <= NEWEST_MAJOR && operations.every((name) => KNOWN_FILE_OPERATIONS.includes(name));
};
