import type { CheckOptions } from '../../api/problem.ts'
import type { AnswerOptions } from '../../features/query/answers.ts'
import type { DownloadCache } from '../files/download-cache.ts'
import type { Workspace } from '../files/workspace.ts'
import { combineSettings, type EditorSettings, readEditorSettings, toCheckOptions } from './settings.ts'

/** The settings for one file: the editor's settings override those of the configuration file above it. */
export interface FileSettings {
  settings: EditorSettings
  /** It stays the same object while nothing changes, because cached results are compared by it. */
  options: CheckOptions & Pick<AnswerOptions, 'hasDownloadCommand'>
  /** The file is not checked, because a setting disables it, the configuration ignores it, or it is a download. */
  isDisabled: boolean
}

export interface Scopes {
  settingsFor(uri: string): Promise<FileSettings>
  /**
   * Stores the settings that a client sends on its own. They are only used if it does not answer
   * workspace/configuration.
   */
  push(settings: unknown): void
  /** Discards the settings of one file, or of all files, so that the client is asked for them again. */
  forget(uri?: string): void
}

interface SettingsSource {
  workspace: Pick<Workspace, 'configurationFor' | 'setVersion'>
  downloadCache: Pick<DownloadCache, 'contains'>
  /** initializationOptions: the defaults for settings that the client does not set. */
  initial: unknown
  hasDownloadCommand: boolean
  /** Asks the client for the settings of a file; undefined if the client cannot answer. */
  ask: ((uri: string) => Promise<unknown>) | undefined
}

/**
 * Creates the cache of each file's settings. They combine the editor's settings, the initialization options and the
 * file's .whichrule.yaml.
 */
export function createSettingsScopes({
  workspace,
  downloadCache,
  initial: initializationOptions,
  hasDownloadCommand,
  ask: requestClientSettings,
}: SettingsSource): Scopes {
  const settingsByUri = new Map<string, Promise<FileSettings>>()
  const initialSettings = readEditorSettings(initializationOptions)
  let pushedSettings: EditorSettings = {}

  const resolveSettings = async (uri: string): Promise<FileSettings> => {
    const editorSettings = requestClientSettings
      ? readEditorSettings(await requestClientSettings(uri).catch(() => undefined))
      : pushedSettings
    const configuration = workspace.configurationFor(uri)
    const settings = combineSettings(editorSettings, initialSettings, configuration?.config)
    const isDisabled = settings.enable === false || configuration?.ignores(uri) === true || downloadCache.contains(uri)
    // The workspace needs the Kubernetes version for the snapshot of the file's group.
    workspace.setVersion(uri, settings.kubernetesVersion)
    return { settings, options: { ...toCheckOptions(settings), hasDownloadCommand }, isDisabled }
  }

  return {
    settingsFor(uri) {
      const fileSettings = settingsByUri.get(uri) ?? resolveSettings(uri)
      settingsByUri.set(uri, fileSettings)
      return fileSettings
    },
    push(settings) {
      pushedSettings = readEditorSettings(settings)
      settingsByUri.clear()
    },
    forget(uri) {
      if (uri === undefined) settingsByUri.clear()
      else settingsByUri.delete(uri)
    },
  }
}
