/** Which paths belong to a chart. */

export const CHART_FILE = 'Chart.yaml'

/** Matches at each path segment where the remainder is a valid path inside a chart or one of its subcharts. */
const START_OF_CHART = /(?<=^|\/)(?=(?:charts\/[^/]+\/)*(?:templates\/|crds\/|Chart\.yaml$|values\.yaml$))/g

/** The folders in which a Chart.yaml would make this file part of a chart or of its subcharts. */
export function chartFoldersAround(path: string): string[] {
  return Array.from(path.matchAll(START_OF_CHART), ({ index }) => path.slice(0, Math.max(index - 1, 0)))
}
