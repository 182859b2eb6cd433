// Keeps the former name of replica-failures.ts working, because earlier releases documented it.
import './replica-failures';
