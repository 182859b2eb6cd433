// The debugger's address. A shared conflict, or the token of `ringside debug`, follows it after `&`.

export const DEBUG_CONFLICT_ROUTE = '#debug-conflict';

export const isDebuggerRoute = (hash: string): boolean => hash.split('&', 1)[0] === DEBUG_CONFLICT_ROUTE;
