import { type ExtensionContext, l10n, languages } from 'vscode'
import type { Policies } from '../server/policies.ts'
import { formatLanguageStatus, formatProblemCount } from './status-text.ts'

/** Shows the active file's kind and Kubernetes version in the language status. A click changes the version. */
export function showLanguageStatus(context: ExtensionContext, policies: Policies): void {
  const item = languages.createLanguageStatusItem('whichrule.status', [])
  item.name = 'Whichrule'
  item.command = { command: 'whichrule.changeVersion', title: l10n.t('Change Version') }

  const show = () => {
    const { active } = policies
    if (!active) {
      item.selector = []
      return
    }
    const { document, info } = active
    const whichruleDiagnostics = languages.getDiagnostics(document.uri).filter(({ source }) => source === 'whichrule')
    item.selector = { language: document.languageId, scheme: document.uri.scheme }
    item.text = formatLanguageStatus(info)
    item.detail = formatProblemCount(whichruleDiagnostics.length)
  }
  context.subscriptions.push(
    item,
    policies.onDidChange(show),
    languages.onDidChangeDiagnostics(({ uris }) => {
      const uri = policies.active?.document.uri.toString()
      if (uris.some(changed => changed.toString() === uri)) show()
    }),
  )
}
