/** Shows the expectations of the workspace as tests. The server evaluates them, and sends their results after each change. */

import {
  type CancellationToken,
  type ExtensionContext,
  Location,
  l10n,
  type TestController,
  type TestItem,
  TestMessage,
  TestMessageStackFrame,
  type TestRun,
  TestRunProfileKind,
  TestRunRequest,
  tests,
  workspace,
} from 'vscode'
import type { ExpectationResult } from '../../../server/src/lsp/protocol.ts'
import { toEditorRange } from '../explain/reveal.ts'
import type { Server } from '../server/server.ts'

interface Test {
  item: TestItem
  result: ExpectationResult
}

/** Creates the test controller with the first expectation, and disposes it with the last, which hides the Testing view. */
export function showExpectationsAsTests(context: ExtensionContext, server: Server): void {
  let controller: TestController | undefined
  let reportedOutcomes: string | undefined

  function show(results: readonly ExpectationResult[]): void {
    if (results.length === 0) {
      clear()
      return
    }
    controller ??= createController(server)
    const currentTests = replaceItems(controller, server, results)
    // Each run stays in the history of Test Results, so there is only one if an outcome or a link has changed.
    const outcomes = JSON.stringify(
      currentTests.map(({ item, result }) => [item.id, result.skipReason, result.failure]),
    )
    if (outcomes === reportedOutcomes) return
    reportedOutcomes = outcomes
    reportResults(controller.createTestRun(createBackgroundRequest(), undefined, false), server, currentTests)
  }

  function clear(): void {
    // VS Code shows the failures of the last run in the editor, also after their tests are gone.
    controller?.createTestRun(createBackgroundRequest(), undefined, false).end()
    controller?.dispose()
    controller = undefined
    reportedOutcomes = undefined
  }

  context.subscriptions.push(server.onDidStart(clear), server.onDidChangeExpectations(show), { dispose: clear })
}

/** A continuous run opens no peek view, and one that preserves the focus opens no panel. */
const createBackgroundRequest = () => new TestRunRequest(undefined, undefined, undefined, true, true)

function createController(server: Server): TestController {
  const controller = tests.createTestController('whichrule', 'Whichrule')
  async function runTests(request: TestRunRequest, token: CancellationToken): Promise<void> {
    const run = controller.createTestRun(request, undefined, false)
    const results = await server.ask<ExpectationResult[]>('whichrule/checkExpectations', {}, token)
    const currentTests = results?.length ? replaceItems(controller, server, results) : []
    const requestedTests = currentTests.filter(
      ({ item }) => (!request.include || isWithin(item, request.include)) && !isWithin(item, request.exclude ?? []),
    )
    reportResults(run, server, requestedTests)
  }
  controller.createRunProfile(l10n.t('Check Expectations'), TestRunProfileKind.Run, runTests, true)
  return controller
}

const isWithin = (item: TestItem | undefined, ancestors: readonly TestItem[]): boolean =>
  item !== undefined && (ancestors.some(({ id }) => id === item.id) || isWithin(item.parent, ancestors))

/** Rebuilds the tree of files, targets and expectations. An ID contains no line, so a test keeps its state when it moves. */
function replaceItems(controller: TestController, server: Server, results: readonly ExpectationResult[]): Test[] {
  const itemsById = new Map<string, TestItem>()
  const fileItems = new Set<TestItem>()
  function findOrAdd(parent: TestItem | undefined, key: unknown[], label: string, uri: string): TestItem {
    const id = JSON.stringify(key)
    const item = itemsById.get(id) ?? controller.createTestItem(id, label, server.uriOf(uri))
    if (!itemsById.has(id)) parent?.children.add(item)
    itemsById.set(id, item)
    return item
  }
  const newTests = results.map(result => {
    const { uri, target, text, title, range, skipReason } = result
    const file = findOrAdd(undefined, [uri], workspace.asRelativePath(server.uriOf(uri)), uri)
    fileItems.add(file)
    const parent = target === undefined ? file : findOrAdd(file, [uri, target], target, uri)
    let repetition = 0
    while (itemsById.has(JSON.stringify([uri, target, text, repetition]))) repetition++
    const item = findOrAdd(parent, [uri, target, text, repetition], title, uri)
    item.range = toEditorRange(range)
    item.description = skipReason === undefined ? text : l10n.t('Skipped: {0}', skipReason)
    return { item, result }
  })
  controller.items.replace([...fileItems])
  return newTests
}

function reportResults(run: TestRun, server: Server, reportedTests: readonly Test[]): void {
  for (const { item, result } of reportedTests) {
    if (result.failure) run.failed(item, toTestMessage(result.failure, result.uri, server))
    else if (result.skipReason !== undefined) run.skipped(item)
    else run.passed(item)
  }
  run.end()
}

/** The message is plain text, because it quotes files. Its stack frames link to the deciding rule, and show it there too. */
function toTestMessage(failure: NonNullable<ExpectationResult['failure']>, uri: string, server: Server): TestMessage {
  const { message, range, relatedInformation = [] } = failure
  const testMessage = new TestMessage(String(message))
  testMessage.location = new Location(server.uriOf(uri), toEditorRange(range))
  testMessage.stackTrace = relatedInformation.map(
    ({ location }) =>
      new TestMessageStackFrame(
        l10n.t('Deciding rule'),
        server.uriOf(location.uri),
        toEditorRange(location.range).start,
      ),
  )
  return testMessage
}
