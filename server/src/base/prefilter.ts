/**
 * Marks a cheap test that only saves work, usually a text search before parsing or rendering. It returns false only if the input
 * cannot affect any result, and true when in doubt.
 *
 * `test/unit/cli/cases-without-prefilters.nightly.test.ts` runs each case again with every prefilter returning true, and requires
 * the same output. A test that can change a result is a heuristic instead, and is listed in
 * `workspace/target-selection/README.md`.
 */
export const prefilter = <Input extends unknown[]>(mayMatter: (...input: Input) => boolean) => mayMatter
