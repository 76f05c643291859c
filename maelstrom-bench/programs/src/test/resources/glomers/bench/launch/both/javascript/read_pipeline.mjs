#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { reply } from './reply.cjs';

async function* replies(texts) {
  for await (const text of texts) yield* text.trim().split('\n').map(line => reply(line) + '\n');
}
await pipeline(Readable.toWeb(process.stdin).pipeThrough(new TextDecoderStream()), replies, process.stdout);
