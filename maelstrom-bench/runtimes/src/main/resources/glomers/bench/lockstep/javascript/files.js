// A node's files are its own, in a folder of the bench's; of the machine's it can only read.
// The module fs stays as it is: its functions, streams and handles all end in a few calls, whose paths are redirected here.
'use strict';
const fs = require('fs');
const path = require('path');
const bench = require('./bench');
const clock = require('./clock');
const { own, instead } = require('./own');
const { answer } = require('./pool');

const { O_WRONLY, O_RDWR, O_CREAT, O_TRUNC } = fs.constants;
const calls = process.binding('fs');
const start = process.cwd();
let folder, keepsFiles;
let touched; // places in the node's folder: if nothing is there any more, the machine's file does not show either
let isMapping = true; // false during this file's own calls of fs

exports.begin = (itsFolder, areFilesKept) => {
  [folder, keepsFiles, touched] = [itsFolder, areFilesKept, new Set()];
  let current = start;
  own(process, { cwd: () => current, chdir: place => void (fs.accessSync(place), (current = path.resolve(place))) });
};

/** Gives a function that finds the place of a file, given its own and the machine's. */
const finding = choose => file => {
  const place = path.resolve(String(file)).replace(new RegExp(`^/proc/${process.pid}\\b`), '/proc/self');
  if (!folder || !isMapping || place.startsWith(folder) || /^\/(dev(?!\/shm)|proc)\//.test(place)) return place;
  isMapping = false;
  try {
    return choose(folder + place, place);
  } finally {
    isMapping = true;
  }
};

const isOwn = itsOwn => touched.has(itsOwn) || fs.existsSync(itsOwn);

/** Where a file is that is to be read. */
const seen = finding((itsOwn, machines) => (isOwn(itsOwn) ? itsOwn : machines));

/** Where a file is that is to be made or changed. */
const changed = finding((itsOwn, machines) => {
  const isNew = !isOwn(itsOwn) && fs.existsSync(isOwn(path.dirname(itsOwn)) ? path.dirname(itsOwn) : path.dirname(machines));
  touched.add(itsOwn);
  if (!isNew) return itsOwn;
  const old = fs.statSync(machines, { throwIfNoEntry: false });
  fs.mkdirSync(old?.isDirectory() ? itsOwn : path.dirname(itsOwn), { recursive: true });
  if (old?.isFile()) fs.copyFileSync(machines, itsOwn);
  return itsOwn;
});

/** The same for what is to be removed or renamed: a folder needs all that is in it. */
function whole(file) {
  const isMachines = path.resolve(String(file)) !== changed(file) && fs.lstatSync(file, { throwIfNoEntry: false })?.isDirectory();
  for (const name of isMachines ? fs.readdirSync(file) : []) whole(path.join(String(file), name));
  return changed(file);
}

/** The names in a folder that has both the node's files and the machine's; else no list. */
const merged = finding((itsOwn, machines) => {
  if (!fs.existsSync(itsOwn) || !fs.existsSync(machines)) return;
  return [...fs.readdirSync(itsOwn), ...fs.readdirSync(machines).filter(name => !isOwn(path.join(itsOwn, name)))].sort();
});

/** A change is refused where the disk is full or fails. */
function change(real, words, ...places) {
  const errno = keepsFiles && isMapping && words[0] !== bench.channel && -bench.ask('c');
  if (!errno) return real(...words.map((word, i) => places[i]?.(word) ?? word));
  const [code, text] = require('util').getSystemErrorMap().get(errno);
  return answer(words, () => {
    throw Object.assign(new Error(`${code}: ${text}`), { errno, code });
  });
}

instead(calls, 'access existsSync stat lstat statfs readlink realpath', (real, file, ...more) => real(seen(file), ...more));
instead(calls, 'internalModuleStat', (real, ...words) => real(...words.map(word => (typeof word === 'string' ? seen(word) : word))));
instead(calls, 'readdir', (real, file, encoding, hasTypes, ...more) => {
  const all = merged(file);
  if (!Array.isArray(all)) return real(seen(file), encoding, hasTypes, ...more);
  const names = encoding === 'buffer' ? all.map(name => Buffer.from(name)) : all;
  return answer(more, () => (hasTypes ? [names, names.map(() => fs.constants.UV_DIRENT_UNKNOWN)] : names));
});
instead(calls, 'mkdir mkdtemp mkstemp unlink chmod chown lchown utimes lutimes', (real, ...words) => change(real, words, changed));
instead(calls, 'rmdir rmSync', (real, ...words) => change(real, words, whole));
instead(calls, 'rename link', (real, ...words) => change(real, words, whole, changed));
instead(calls, 'symlink', (real, ...words) => change(real, words, to => (path.isAbsolute(String(to)) ? changed(to) : to), changed));
instead(calls, 'fchmod fchown futimes', (real, ...words) => answer(words, () => {})); // the file may be the machine's
instead(calls, 'copyFile cpSyncCheckPaths cpSyncOverrideFile', (real, ...words) => change(real, words, seen, changed));
instead(fs, 'cpSync', (real, from, to, options) => real(from, to, { filter: () => true, ...options })); // or it copies in C
instead(calls, 'writeBuffer writeBuffers writeString ftruncate', (real, ...words) => change(real, words));
instead(calls, 'open openFileHandle', (real, file, flags, ...more) =>
  flags & (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC) ? change(real, [file, flags, ...more], changed) : real(seen(file), flags, ...more),
);
for (const module of [fs, fs.promises]) instead(module, 'opendir opendirSync', (real, file, ...more) => real(seen(file), ...more));

// It takes a while; the bench says how long.
instead(calls, 'fsync fdatasync', (real, ...words) => {
  const inode = Buffer.alloc(8);
  inode.writeBigInt64BE(fs.fstatSync(words[0], { bigint: true }).ino);
  const due = keepsFiles ? bench.ask('s', inode) : 0;
  return answer(words, () => {}, () => clock.pauseUntil(due), done => setTimeout(done, (due - bench.now) / 1e6));
});

// A database opens its file in C.
if (require('module').isBuiltin('node:sqlite')) {
  const { emitWarning } = process;
  process.emitWarning = () => {}; // that the module is new
  const sqlite = require('node:sqlite');
  process.emitWarning = emitWarning;
  instead(sqlite, 'backup', (real, database, file, ...more) => real(database, changed(file), ...more));
  sqlite.DatabaseSync = class DatabaseSync extends sqlite.DatabaseSync {
    constructor(file, ...more) {
      if (keepsFiles) bench.refuse('databases with --keep-files');
      const uri = /^file:(?:\/\/)?([^?]+)(.*)/.exec(file);
      const isInMemory = /^$|:memory:|mode=memory/.test(file);
      super(isInMemory ? file : uri ? `file:${encodeURI(changed(decodeURI(uri[1])))}${uri[2]}` : changed(file), ...more);
    }
  };
}
