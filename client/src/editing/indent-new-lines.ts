import { type Disposable, type ExtensionContext, IndentAction, languages, type TextDocument, workspace } from 'vscode'
import type { Policies } from '../server/policies.ts'
import { NEW_LINES } from './typing.ts'

const YAML = 'yaml'

/** Indents new lines while the active file has supported objects, and leaves other YAML files as they are. */
export function indentNewLines(context: ExtensionContext, policies: Policies): void {
  let rules: Disposable | undefined
  const update = () => {
    const document = policies.active?.document
    const needsRules = document?.languageId === YAML && !isFormatted(document)
    if (needsRules === (rules !== undefined)) return
    rules?.dispose()
    rules = needsRules ? languages.setLanguageConfiguration(YAML, { onEnterRules }) : undefined
  }
  context.subscriptions.push(policies.onDidChange(update), { dispose: () => rules?.dispose() })
}

const onEnterRules = NEW_LINES.map(({ after, more }) => ({
  beforeText: after,
  afterText: /^\s*$/,
  action: { indentAction: IndentAction.None, appendText: more },
}))

/** Another YAML extension then indents new lines itself, and both would add their spaces. */
const isFormatted = (document: TextDocument): boolean =>
  workspace.getConfiguration('editor', document).get('formatOnType', false)
