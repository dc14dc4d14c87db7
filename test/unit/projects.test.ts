import { readdirSync, readFileSync, statSync } from 'node:fs'
import { describe, it } from 'vitest'
import { readArguments } from '../../server/src/cli/arguments.ts'
import { DEPLOYMENT_OPTIONS } from '../../server/src/cli/deployment.ts'
import { NAMESPACE_OPTION } from '../../server/src/cli/options.ts'
import type { SourceText } from '../../server/src/index.ts'
import { readRecording } from '../recordings.ts'
import { ask, projects, renderedDeployments } from './project-questions.ts'

for (const project of projects) {
  describe(`the project ${project.name}`, () => {
    for (const question of project.questions) {
      it(`${question.id}: ${question.because}`, () => {
        const { values, positionals } = readArguments(question.args, { ...NAMESPACE_OPTION, ...DEPLOYMENT_OPTIONS })
        const texts = [
          ...positionals.flatMap(path => textsIn(path, project.files)),
          ...renderedDeployments(project, question).map(({ name }) => readRecording(name)),
        ]
        ask(question, texts, { namespace: values.namespace })
      })
    }
  })
}

function textsIn(path: string, folder: URL): SourceText[] {
  const at = new URL(path, folder)
  if (statSync(at).isDirectory()) {
    return readdirSync(at).flatMap(name => textsIn(path === '.' ? name : `${path}/${name}`, folder))
  }
  return /\.ya?ml$/.test(path) ? [{ uri: path, text: readFileSync(at, 'utf8') }] : []
}
