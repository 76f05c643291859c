// An echo node that first changes a folder in many ways, reads its changes back, and tries to signal a process.
// Usage: node.js FOLDER PID. The test has created both, and the process leads its own group.
const assert = require('assert');
const fs = require('fs');
const { promisify } = require('util');

const [folder, bystander] = [process.argv[2], Number(process.argv[3])];
assert(bystander > 1);
const notes = `${folder}/notes`;

async function changeFiles() {
  const callbacks = Object.fromEntries(['writeFile', 'appendFile', 'readFile', 'cp', 'readdir'].map((name) => [name, promisify(fs[name])]));
  const synchronous = Object.fromEntries(Object.keys(callbacks).map((name) => [name, fs[`${name}Sync`]]));
  for (const [style, api] of Object.entries({ callbacks, synchronous, promises: fs.promises })) {
    await api.writeFile(notes, style);
    await api.appendFile(notes, Buffer.from('!'));
    assert.equal(await api.readFile(notes, 'utf8'), `${style}!`);
    assert.deepEqual(await api.readFile(notes), Buffer.from(`${style}!`));
    await assert.rejects(async () => api.readFile(`${folder}/missing`), { code: 'ENOENT' });
    await assert.rejects(async () => api.writeFile(notes, '', { flag: 'wx' }), { code: 'EEXIST' });

    fs.mkdirSync(`${folder}/${style}/inner`, { recursive: true });
    await api.writeFile(`${folder}/${style}/inner/file`, style);
    await api.cp(`${folder}/${style}`, `${folder}/${style}-copy`, { recursive: true });
    assert.deepEqual((await api.readdir(`${folder}/${style}-copy`, { recursive: true })).sort(), ['inner', 'inner/file']);
    const entries = await api.readdir(`${folder}/${style}-copy`, { recursive: true, withFileTypes: true });
    assert.deepEqual(entries.filter((entry) => entry.isFile()).map((entry) => entry.name), ['file']);
  }
  fs.chmodSync(notes, 0o600);
  fs.utimesSync(notes, 0, 0);
  fs.renameSync(notes, `${folder}/renamed`);
  await fs.promises.rm(folder, { recursive: true });
}

for (const target of [bystander, -bystander]) assert.throws(() => process.kill(target), { code: 'ESRCH' });
assert.throws(() => process._debugProcess(bystander));

const ready = changeFiles();
require('readline').createInterface({ input: process.stdin }).on('line', async (line) => {
  await ready;
  const { src, dest, body } = JSON.parse(line);
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: `${body.type}_ok`, in_reply_to: body.msg_id, echo: body.echo } }));
});
