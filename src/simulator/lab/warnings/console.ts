// Prints API warnings. No other library or UI code writes to the console.

export const warnInConsole = (message: string): void => console.warn(`Ringside: ${message}`);
