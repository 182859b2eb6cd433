// Vitest's set-up file. Test files in Node share their modules, so one would find the stores as another left them.
import { resetStores } from './resettable-stores';

resetStores();
