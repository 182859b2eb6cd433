// Keeps the former name of disk-loss.ts working, because earlier releases documented it.
import './disk-loss';
