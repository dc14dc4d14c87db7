import type { Deployment } from '../../server/src/config/deployments.ts'
import type { SourceText } from '../../server/src/index.ts'
import { render } from '../../server/src/node/deployments/render.ts'
import { deploymentTitle, renderedText } from '../../server/src/node/deployments/rendering.ts'

/** What the real program prints for a deployment in a folder. */
export async function renderText(deployment: Deployment, cwd: string): Promise<SourceText> {
  return {
    uri: deploymentTitle(deployment),
    text: renderedText(await render(deployment, { cwd, kubernetesVersion: '1.37' })),
  }
}
