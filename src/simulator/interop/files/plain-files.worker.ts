// The file worker of a page that adds no types of file.
import { serveWorker } from '../../lab/workers/worker-rpc';
import { createFilesService } from './files-service';

serveWorker(createFilesService());
