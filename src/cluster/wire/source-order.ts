// Inputs at the same instant run in this order: conductor commands, own timers and storage, messages by sender number.

export const FROM_CONDUCTOR = 0;
export const FROM_SELF = 1;
export const FIRST_SENDER = 2;
