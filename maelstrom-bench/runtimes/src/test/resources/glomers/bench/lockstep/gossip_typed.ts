#!/usr/bin/env tsx
// The node of gossip.js, from a module with types.
import { start } from './gossip.js';

const intervalMillis: number = 300;
start(intervalMillis);
