#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
import { open } from 'node:fs/promises';
import { reply } from './reply.cjs';

const [input, output] = [await open('/dev/stdin'), await open('/dev/stdout', 'w')];
for await (const line of input.readLines()) await output.write(reply(line) + '\n');
