// The arguments and options of the course's subcommands, from which Commander parses the command line and writes the help.
import { Command } from '@commander-js/extra-typings';
import { jobsOption, portOption, wholeNumber } from '#simulator/cli/shared-options.ts';
import { DEFAULT_TIMEOUT_SECONDS } from '../grading/worker-pool';

/** Stays below 600 s, after which Gradescope by default stops an autograder and scores everything 0. */
export const DEFAULT_DEADLINE_SECONDS = 540;

const gradingLimit = wholeNumber(1, 999_999);

export const gradeCommand = () =>
  new Command('grade')
    .description('grades submissions or exercise results by replaying them, and prints a table')
    .argument('[files...]', 'files saved by students, folders, or zips such as a Canvas or Moodle download')
    .option('--assignment <file>', "the teacher's assignment file; the table then has points and feedback per student")
    .option('--sheet <file>', 'Moodle’s grading worksheet or Canvas’s gradebook export; filled in as NAME-graded.csv')
    .option('--column <name>', "the sheet's grade column, if it is not detected")
    .option('--maximum <points>', 'the maximum grade on the course site, required for a sheet that states none')
    .option('--replace-grades', 'replaces the sheet’s grades too, except one that its comment shows to be yours')
    .option('--answers <file>', 'saves each student’s problems, answers and tries as text, and the written reasons')
    .option('--files <file>', 'saves a CSV that says what happened to each file')
    .option('--all-seeds', 'replays all 40 seeds of each solution in an assignment instead of a sample')
    .option('--gradescope <folder>', "grades <folder>/submission and writes Gradescope's results.json")
    .addOption(jobsOption(999_999))
    .option('--timeout <seconds>', 'time limit for one exercise of one student', gradingLimit, DEFAULT_TIMEOUT_SECONDS)
    .option('--deadline <seconds>', 'time limit for a Gradescope submission', gradingLimit, DEFAULT_DEADLINE_SECONDS)
    .option('--save <file>', 'saves the table as CSV')
    .option('--separator <name>', 'column separator: comma, semicolon or tab')
    .option('--decimal-comma', 'writes points as 2,5 and separates columns with semicolons by default')
    .option('--encoding <name>', 'the encoding of a sheet or submission that is not UTF-8, such as windows-1252');

export const assignCommand = () =>
  new Command('assign')
    .description("verifies an assignment file and prints the students' link")
    .argument('<file>', "the teacher's assignment file")
    .option('--url <address>', 'where the page is hosted', 'http://localhost:4173/')
    .option('--gradescope <zip>', 'also writes a Gradescope autograder');

export const classCommand = () =>
  new Command('class')
    .description('serves the page with a classroom server for polls and a shared cluster, and prints a teacher link')
    .option('--host <address>', 'also listens on this address; 0.0.0.0 opens the class to your network')
    .addOption(portOption())
    .option(
      '--url <address>',
      'the address that students use, if it is not detected or the server is behind a proxy; the port must then be free',
    )
    .option('--redis <url>', 'shares rooms with other servers through Redis, such as redis://localhost:6379')
    .option('--open', 'opens the teacher link in the browser');
