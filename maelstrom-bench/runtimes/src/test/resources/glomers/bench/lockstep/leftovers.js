// Changes a folder of the machine's, which holds the files log and old/log.
const assert = require('assert');
const fs = require('fs');

const data = process.argv[2];
process.chdir(data);
fs.writeFileSync('new', '', { flag: 'wx' });
assert.deepEqual(fs.readdirSync('.').sort(), ['log', 'new', 'old']);
assert.deepEqual(fs.readdirSync('.', { withFileTypes: true }).filter(each => each.isDirectory()).map(each => each.name), ['old']);
assert.throws(() => fs.mkdirSync('old'), { code: 'EEXIST' });
fs.futimesSync(fs.openSync('log'), 0, 0);
if (process.argv.includes('rename')) {
  assert.throws(() => fs.rmdirSync('old'), { code: 'ENOTEMPTY' });
  fs.renameSync('old', 'older');
  assert(fs.readFileSync('older/log', 'utf8') === 'left' && !fs.existsSync('old/log'));
}

fs.unlinkSync('log');
assert(!fs.existsSync('log'));
fs.appendFileSync('log', 'new');
assert.equal(fs.readFileSync('log', 'utf8'), 'new');

fs.rmSync(data, { recursive: true });
fs.mkdirSync(data);
assert(!fs.existsSync(data + '/old/log'));
fs.promises.readdir(data).then(names => names.length || console.error('all is as on a machine'));
