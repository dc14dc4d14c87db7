/** Reports the calls of functions that Helm lacks. Helm parses all templates, so no values can avoid such a call. */

import type { Finding } from '../../analyzers/contract/finding.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { CHART_FILE } from '../../base/file-names.ts'
import type { SourceDocument } from '../../objects/source-documents.ts'
import { isScaffold, parseTemplateFile } from '../../workspace/charts/chart-target.ts'
import { listAncestorFolders, resolvePath, toFolderPrefix } from '../../workspace/files/paths.ts'
import { findTestFolder } from '../../workspace/project/test-data.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'

export function findUnknownFunctions({ uri, document: at }: SourceDocument, snapshot: Snapshot): Finding[] {
  const path = resolvePath(uri)
  const { charts } = snapshot.project()
  if (!at.document.text.includes('{{')) return []
  const folder = listAncestorFolders(path).find(each => charts.folders.has(each))
  const chart = folder === undefined ? undefined : charts.at(folder)
  const name = path.slice(toFolderPrefix(folder ?? '').length)
  // The chart lacks a file that .helmignore lists. An Ansible role has templates/ too, and can have a Chart.yaml for a version bot.
  const template = name.startsWith('templates/') && !name.endsWith('.j2') ? chart?.loaded.files.get(name) : undefined
  if (!chart || !template || isScaffold(chart)) return []
  // Helm also parses templates/tests/, so only the chart's own folder can make it test data.
  if (findTestFolder(`${toFolderPrefix(chart.folder)}${CHART_FILE}`, snapshot.settings) !== undefined) return []
  return distinctBy(parseTemplateFile(template).unknownCalls, call => call.name)
    .map(call => ({ ...call, span: { start: call.span.start - at.offset, end: call.span.end - at.offset } }))
    .filter(({ span }) => span.start >= 0 && span.start < at.document.text.length)
    .map(call => ({
      rule: 'helm/unknown-function',
      severity: 'error',
      message: `Helm 4.2 rejects the chart: the function "${call.name}" is not defined. If it is a helper, call it with "include".`,
      at: { path: [], part: 'value', span: call.span },
    }))
}
