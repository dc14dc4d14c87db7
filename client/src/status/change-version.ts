import { ConfigurationTarget, l10n, type QuickPickItem, window, workspace } from 'vscode'
import { formatMinor, NEWEST, OLDEST, parseVersionRange } from '../../../server/src/kubernetes/version.ts'
import { askForText } from '../base/notifications.ts'
import type { Policy } from '../server/policies.ts'

interface VersionItem extends QuickPickItem {
  /** undefined removes the setting. */
  version?: string
  asks?: boolean
}

/** Asks for a version and writes it to the folder's settings, or to the user settings if no folder is open. */
export async function changeKubernetesVersion(policy: Policy | undefined): Promise<void> {
  const pickedItem = await window.showQuickPick(listVersionItems(policy?.info.kubernetesVersion), {
    title: l10n.t('Select the Kubernetes version'),
  })
  if (!pickedItem) return
  // `asks` marks the item "A range...". The item "Not set" has no version, which removes the setting.
  const version = pickedItem.asks ? await askForRange() : pickedItem.version
  if (pickedItem.asks && version === undefined) return
  const setting = workspace.getConfiguration('whichrule', policy?.document)
  await setting.update(
    'kubernetesVersion',
    version,
    workspace.workspaceFolders ? ConfigurationTarget.Workspace : ConfigurationTarget.Global,
  )
}

function listVersionItems(currentVersion: string | undefined): VersionItem[] {
  const minors = Array.from({ length: NEWEST - OLDEST + 1 }, (_, age) => formatMinor(NEWEST - age))
  return [
    {
      label: l10n.t('Not set'),
      description: l10n.t('from .whichrule.yaml, otherwise the newest: {0}', formatMinor(NEWEST)),
    },
    { label: l10n.t('A range...'), description: l10n.t('reports problems in any of its versions'), asks: true },
    ...minors.map(version => ({
      label: version,
      version,
      ...(version === currentVersion && { description: l10n.t('now') }),
    })),
  ]
}

const askForRange = (): Thenable<string | undefined> =>
  askForText({
    title: l10n.t('Enter the Kubernetes versions'),
    value: `${formatMinor(NEWEST - 3)}-${formatMinor(NEWEST)}`,
    validateInput: text =>
      parseVersionRange(text)
        ? undefined
        : l10n.t('Enter a version from {0} to {1}, or a range.', formatMinor(OLDEST), formatMinor(NEWEST)),
  })
