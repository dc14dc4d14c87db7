import { describe, it, vi } from 'vitest'
import { ask, projects } from '../../support/project-questions.ts'

for (const project of projects) {
  describe(`the project ${project.name}`, () => {
    // test/cluster/rendered.test.ts has the others.
    for (const question of project.questions.filter(({ args }) => !args.includes('--external'))) {
      it(`${question.id}: ${question.because}`, async () => {
        vi.stubEnv('PATH', '')
        await ask(question, project)
      })
    }
  })
}
