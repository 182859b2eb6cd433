// The warning that the page and the command line give with a link that others cannot open.

/** Returns undefined unless the link's host is a loopback address. */
export function loopbackWarning(hostname: string): string | undefined {
  return /^(localhost|.*\.localhost|127\.[\d.]+|\[::1\])$/.test(hostname)
    ? `Only this computer can open the link, because the page is served at ${hostname}.`
    : undefined;
}
