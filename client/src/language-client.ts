/**
 * The bundle with the LSP library, which is packaged once for both hosts. In Node, it is only loaded when a policy is
 * found, because most YAML files contain no policy. In a browser, it is the whole extension, because an extension cannot
 * load a second file there. The imports are dynamic, so that neither host runs the other's code.
 */
import type { ExtensionContext } from 'vscode'

export const loadNodeClient = () => import('vscode-languageclient/node')

export async function activate(context: ExtensionContext): Promise<void> {
  const extension = await import('./main.web.ts')
  extension.activate(context)
}
