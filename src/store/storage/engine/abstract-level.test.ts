// @module-tag long
import { memoryDisk } from '../disk/memory-disk';
import { describeLevel } from '../testing/level-suite';

describeLevel('memory disk', memoryDisk);
