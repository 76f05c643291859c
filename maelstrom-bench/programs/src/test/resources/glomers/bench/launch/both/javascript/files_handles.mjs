#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
import assert from 'node:assert';
import * as fs from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { serve } from './reply.cjs';

serve(async () => {
  const folder = await fs.mkdtemp(tmpdir() + '/node-');
  const file = await fs.open(folder + '/log', 'w+');
  await file.writev([Buffer.from('one\n'), Buffer.from('two\n')]);
  await file.datasync();
  await file.truncate(4);
  for await (const line of file.readLines({ start: 0 })) assert.equal(line, 'one');
  for await (const { name } of await fs.opendir(folder)) assert.equal(name, 'log');
  await assert.rejects(fs.stat(folder + '/other'), { code: 'ENOENT' });
  await fs.rm(folder, { recursive: true });
});
