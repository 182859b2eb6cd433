// The former name of replica-failures.ts, which earlier releases documented.
import './replica-failures';
