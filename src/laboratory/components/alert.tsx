// An error message that screen readers announce. Without a message it renders nothing.
interface AlertProps {
  readonly text: string | undefined;
  readonly className: string;
}

export const Alert = ({ text, className }: AlertProps) =>
  text !== undefined && (
    <p role="alert" className={className}>
      {text}
    </p>
  );
