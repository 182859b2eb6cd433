// The former name of disk-loss.ts, which earlier releases documented.
import './disk-loss';
