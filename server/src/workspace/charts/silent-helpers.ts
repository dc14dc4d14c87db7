/** Finds the calls of helpers that only prepare values, such as one that looks up or generates a password. */

import { memoizeByObject } from '../../base/memoize.ts'
import type { CallGraph, PlacedStatement } from '../../helm/analysis/call-graph.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { getStatementText } from './statement-relevance.ts'
import { listWrittenKinds } from './template-kinds.ts'
import { findValueReaders } from './value-readers.ts'

const CALL = /^\{\{-?\s*(?:include|template)\s+"([^"]+)"\s+[.$]\s*-?\}\}$/

/** Only a value at a written path is known: set .Values.auth "password" … */
const SET_VALUE = /\bset\s+\$?\.Values((?:\.\w+)*)\s+"(\w+)"/g

const CAN_CHANGE_VALUES = /\b(?:set|unset|\w*[mM]erge\w*|include|template|tpl)\b/

/** Whether a statement only calls a helper that prints nothing, and that sets only values for Secrets and ConfigMaps. */
function callsSilentHelper(call: PlacedStatement, graph: CallGraph): boolean {
  const name = CALL.exec(getStatementText(call).trim())?.[1]
  if (name === undefined) return false
  const body = graph.statements.filter(({ definition }) => definition === name)
  const code = body
    .filter(({ statement }) => statement.type !== 'text')
    .map(getStatementText)
    .join('\n')
  const keys = Array.from(code.matchAll(SET_VALUE), ([, path, key]) => `${path}.${key}`.slice(1))
  return (
    body.length > 0 &&
    !body.some(printsText) &&
    !CAN_CHANGE_VALUES.test(code.replace(SET_VALUE, '')) &&
    findValueReaders(keys, graph).every(reader => reader.definition === name || onlyPrintsData(reader, graph))
  )
}

const onlyPrintsData = (reader: PlacedStatement, graph: CallGraph): boolean =>
  [...graph.pathTo(reader).templates].every(file => {
    const kinds = listWrittenKinds(file.text())
    return kinds.length > 0 && kinds.every(kind => kind === 'Secret' || kind === 'ConfigMap')
  })

function printsText({ statement }: PlacedStatement): boolean {
  if (statement.type === 'text') return statement.text.trim() !== ''
  return statement.type === 'template' || (statement.type === 'action' && statement.pipeline.slots.length === 0)
}

/** Returns a function that blanks these calls in a template, so that they do not seem to print objects. Offsets stay. */
export const createCallBlanker = memoizeByObject((graph: CallGraph) =>
  memoizeByObject((file: ChartFile): ChartFile => {
    const calls = graph
      .statementsIn(file)
      .filter(call => call.definition === undefined && callsSilentHelper(call, graph))
    const text = calls.reduce(
      (rest, { statement: { start, end } }) => rest.slice(0, start) + ' '.repeat(end - start) + rest.slice(end),
      file.text(),
    )
    return calls.length > 0 ? { path: file.path, text: () => text } : file
  }),
)
