import { fileURLToPath } from 'node:url'
import { describe, it } from 'vitest'
import { kustomizationFiles } from '../../server/src/cli/kustomization-files.ts'
import { openWorkspace } from '../../server/src/index.ts'
import { PRESETS } from '../../server/src/rules/presets.ts'
import { readRecording } from '../recordings.ts'
import { argumentsOf, ask, projects, renderedDeployments, textsIn } from './project-questions.ts'

for (const project of projects) {
  describe(`the project ${project.name}`, () => {
    for (const question of project.questions) {
      const { values, positionals } = argumentsOf(question)
      const { namespace, kustomize: overlays } = values
      const presets = PRESETS.filter(preset => values.preset?.includes(preset))
      const read = (paths: readonly string[]) => paths.flatMap(path => textsIn(path, project.files))
      it(`${question.id}: ${question.because}`, () => {
        const built = overlays ? kustomizationFiles(overlays, fileURLToPath(project.files)) : []
        const charts = renderedDeployments(project, question).filter(({ deployment }) => deployment.helm)
        const texts = [...read([...positionals, ...built]), ...charts.map(({ name }) => readRecording(name))]
        ask(
          question,
          openWorkspace(texts, { namespace, deployments: overlays?.map(kustomize => ({ kustomize })), presets }),
        )
      })
    }
  })
}
