// Exercises about wall clocks and vector clocks.
import type { Exercise } from '../../exercises/exercise';
import { hasFalseSiblings, hasSiblingExplosion, hasWriteLostToSkew } from '../../exercises/goals/clocks';
import { requireLosingPutVia } from '../../exercises/targets';

export const LOST_BY_THE_CLOCK: Exercise = {
  name: 'lost-by-the-clock',
  title: 'Last-write-wins and clock skew',
  line: 'Make the earlier of two writes win',
  goal: 'Put two values of one key, one after the other. Make last-write-wins keep the first value and discard the second.',
  settings: { conflicts: 'last-write-wins' },
  actions: ['clock'],
  needs: ['requests'],
  show: { stage: 'versions' },
  par: 3,
  hints: [
    'A write’s timestamp comes from its coordinator’s clock. Use “via” to send it to a particular replica.',
    'The earlier write must get the higher timestamp.',
    'In the menu of n1, choose “Clock and disk…” and set an offset of 60000 ms. Put cart:alice via n1, then put another value via n3.',
  ],
  explains:
    'Last-write-wins orders writes by timestamp. With clock skew, a later write can get a lower timestamp and be discarded even though it is acknowledged.',
  goalOf: hasWriteLostToSkew,
  variation: { key: 'cart:alice', target: requireLosingPutVia('n3') },
};

export const EXPLOSION: Exercise = {
  name: 'explosion',
  title: 'Sibling explosion',
  line: 'Create ten siblings with only two clients',
  goal: 'Create ten siblings of one key with two clients and plain vector clocks. Each put must carry the context of its client’s last response, as it does by default.',
  settings: { versioning: 'plain' },
  actions: [],
  needs: ['requests', 'context'],
  show: { stage: 'versions' },
  par: 10,
  hints: [
    'This cluster uses plain vector clocks: all siblings of a key share one clock.',
    'A shared clock cannot record which siblings a client has seen. A write with an outdated context replaces none of them.',
    'Put the same key alternately as phone and laptop, ten times in total, without any gets.',
  ],
  explains:
    'With one vector clock for all siblings, each write with an outdated context adds a sibling. Dotted version vectors identify each write, so two alternating clients leave only two siblings.',
  goalOf: hasSiblingExplosion,
  variation: { key: 'cart:alice' },
};

export const FALSE_ALARM: Exercise = {
  name: 'false-alarm',
  title: 'Vector clock truncation',
  line: 'Create a false conflict between a value and its successor',
  goal: 'Overwrite a value, then make a node store the old and the new value as siblings. Vector clocks here are truncated to one entry.',
  settings: { clockLimit: 1, hintedHandoff: false, antiEntropyIntervalMs: 2000 },
  takesMs: 30_000,
  actions: ['kill', 'cut'],
  needs: ['requests', 'context'],
  show: { stage: 'versions' },
  par: 4,
  hints: [
    'Each coordinator adds its own entry to the clock, and the older entry is dropped. Use “via” to choose the coordinator.',
    'The two writes need different coordinators, and one replica must miss the second write.',
    'Put cart:alice via n4. Crash n4, put another value via n1 as the same client, and restart n4. Press “Wait 10 s” until anti-entropy has run.',
  ],
  explains:
    'Truncation discards causal history. Without the entry that shows one version descends from another, replicas must treat the two as concurrent.',
  goalOf: hasFalseSiblings,
  variation: { key: 'cart:alice' },
};
