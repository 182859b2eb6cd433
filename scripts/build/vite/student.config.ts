// Builds join.html, the student page of a live class. It is a separate build, so that it shares no chunk with the lab.
import { join } from 'node:path';
import { defineConfig } from 'vite';

const root = join(import.meta.dirname, '../../..');

export default defineConfig({
  root: join(root, 'src', 'course', 'student'),
  base: './',
  publicDir: false,
  build: {
    outDir: join(root, 'dist'),
    emptyOutDir: false,
    target: 'safari15', // students bring older phones than the lab itself supports
    sourcemap: true,
    modulePreload: false,
    rolldownOptions: { input: join(root, 'src', 'course', 'student', 'join.html') },
  },
});
