// Serves the built page with sirv. Hashed assets are cached forever; every other file is revalidated.
import { existsSync } from 'node:fs';
import { extname, join, sep } from 'node:path';
import { lookup } from 'mrmime';
import sirv from 'sirv';

/**
 * @param {string} folder
 * @returns {import('node:http').RequestListener}
 */
export function staticFileHandler(folder) {
  // With `dev`, sirv looks files up on every request, so the page can be rebuilt while the server runs.
  const sendFile = sirv(folder, { dev: true, etag: true, extensions: [], setHeaders });
  return (request, response) => {
    if (request.method !== 'GET' && request.method !== 'HEAD')
      return sendError(response, 405, 'Only GET and HEAD are allowed.');
    const { url, path } = parseUrl(request.url ?? '/') ?? {};
    if (url === undefined || path === undefined) return sendError(response, 400, 'Malformed URL.');
    request.url = url.pathname.replace(/\/$/, '/index.html');
    // Prevent two sirv crashes: on a reversed Range header, and on a file that is deleted while it is being opened.
    delete request.headers.range;
    response.once('pipe', (file) => file.once('error', () => response.destroy()));
    sendFile(request, response, () => {
      if (path === '/' || extname(path) !== '') return sendError(response, 404, 'No such file.');
      const index = join(folder, path, 'index.html');
      response
        .writeHead(302, { Location: redirectLocation(url, index.startsWith(folder + sep) && existsSync(index)) })
        .end();
    });
  };
}

/**
 * @param {import('node:http').ServerResponse} response
 * @param {string} path
 */
function setHeaders(response, path) {
  const type = lookup(path) ?? 'application/octet-stream';
  response.setHeader('Content-Type', /^text\/|json$/.test(type) ? `${type}; charset=utf-8` : type);
  response.setHeader('X-Content-Type-Options', 'nosniff');
  if (path.startsWith('/assets/')) response.setHeader('Cache-Control', 'public, max-age=31536000, immutable');
}

/**
 * Redirects a folder to its path with a trailing slash, and an unknown path to the root, because the page's asset URLs
 * are relative. The location is relative too, to work behind a proxy. Restores a percent-encoded `#` in a shared link.
 * @param {URL} url
 * @param {boolean} isFolder
 */
function redirectLocation({ pathname, search }, isFolder) {
  const segments = pathname.split('/').slice(1);
  const path = isFolder ? `./${segments.at(-1)}/` : '../'.repeat(segments.length - 1) || './';
  const [, run = ''] = /^%(?:25)*23(run.*)/i.exec(segments.at(-1) ?? '') ?? [];
  return path + search + (run && `#${run}`);
}

/** @param {string} text */
function parseUrl(text) {
  try {
    const url = new URL(text, 'http://localhost');
    return { url, path: decodeURIComponent(url.pathname) };
  } catch {
    return undefined;
  }
}

/**
 * @param {import('node:http').ServerResponse} response
 * @param {number} status
 * @param {string} message
 */
function sendError(response, status, message) {
  response.writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8' }).end(`${message}\n`);
}
