/** URIs with a meaning for both the client and the server. Unlike protocol.ts, this loads no library. */

/**
 * Returns the URI of a folder's .whichrule.yaml. Queries about the whole folder use it as their document, even if it
 * does not exist.
 */
export const configurationUriIn = (folder: string): string => `${folder.replace(/\/$/, '')}/.whichrule.yaml`

export const isConfigurationUri = (uri: string): boolean => uri.endsWith('/.whichrule.yaml')

/** The scheme of the files of the extension's walkthrough. They are related to each other, and not to the user's files. */
export const WALKTHROUGH_SCHEME = 'whichrule-walkthrough'

export const isWalkthroughUri = (uri: string): boolean => uri.startsWith(`${WALKTHROUGH_SCHEME}:`)

/** The URI scheme of the virtual documents in an edit preview. */
export const PREVIEW_SCHEME = 'whichrule-preview'
