import type { ApiRequest, Request } from '../../api/request.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { flatMapTask, runSync, type Task } from '../../base/task.ts'
import { formatRequestTitle } from '../../request/line/format-request.ts'
import { findShortRequestLine } from '../../request/request-line.ts'
import { createCheckContext, type FeatureOptions } from '../../workspace/feature-options.ts'
import type { SupportedObject } from '../../workspace/snapshot/supported-objects.ts'

/** Returns example request lines that the given policies apply to. */
export const listRequestExamples = (objects: readonly SupportedObject[], options?: FeatureOptions): string[] =>
  runSync(requestExamplesTask(objects, options))

export function* requestExamplesTask(
  objects: readonly SupportedObject[],
  options: FeatureOptions = {},
): Task<string[]> {
  const decidedRequests = yield* flatMapTask(objects.slice(0, DISPLAY_LIMITS.names), ({ object, analyzer }) =>
    analyzer.editing.examples(object, createCheckContext(options, analyzer, object)),
  )
  return [...new Set(decidedRequests.flatMap(request => lineOf(request) ?? []))]
}

const lineOf = (request: Request): string | undefined =>
  'verb' in request ? findShortRequestLine(withoutVersion(request)) : formatRequestTitle(request)

/** Drops apiVersion, which the short request syntax lacks and audit rules ignore. */
const withoutVersion = ({ apiVersion: _, ...request }: ApiRequest): ApiRequest => request
