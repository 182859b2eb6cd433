// Detects JSON numbers that lose precision when parsed as a double.

/** More digits than are needed to distinguish any two doubles. */
const MAX_PRECISION = 100;

/** True if parsing the JSON number `written` as a double preserves all of its digits. REQUIRES: a valid JSON number. */
export function parsesLosslessly(written: string): boolean {
  const value = Math.abs(Number(written));
  if (!Number.isFinite(value)) return false;
  const { digits, exponent, precision } = parseDecimal(written);
  const equalsWrittenNumber = (text: string): boolean => {
    const other = parseDecimal(text);
    return other.digits === digits && (digits === '' || other.exponent === exponent);
  };
  // Accept both the shortest form of a double (0.1) and longer printed forms (0.10000000000000001).
  return (
    equalsWrittenNumber(String(value)) ||
    equalsWrittenNumber(value.toPrecision(Math.min(MAX_PRECISION, Math.max(1, precision))))
  );
}

interface Decimal {
  /** Significant digits, without leading or trailing zeros. */
  readonly digits: string;
  /** The power of ten of the last digit. */
  readonly exponent: number;
  /** The number of digits, including trailing zeros. */
  readonly precision: number;
}

function parseDecimal(text: string): Decimal {
  const [, whole = '', fraction = '', power = '0'] = /^-?(\d+)(?:\.(\d+))?(?:e([+-]?\d+))?$/i.exec(text) ?? [];
  const all = `${whole}${fraction}`.replace(/^0+/, '');
  const digits = trimTrailingZeros(all);
  const exponent = Number(power) - fraction.length + all.length - digits.length;
  return { digits, exponent, precision: all.length };
}

function trimTrailingZeros(digits: string): string {
  let end = digits.length;
  while (digits[end - 1] === '0') end--;
  return digits.slice(0, end);
}
