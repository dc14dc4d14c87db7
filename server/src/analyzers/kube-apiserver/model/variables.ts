import { PLACEHOLDER } from '../../../yaml/placeholder.ts'

const VARIABLE = /\$\([\w.-]+\)|\$\{[^{}]*\}|\$[A-Z_]\w*/g

/**
 * Replaces variable references with placeholders for unknown values. The kubelet expands $(NAME); clusterctl, Terraform
 * and envsubst expand the other forms.
 */
export const variablesToPlaceholders = (text: string): string => text.replace(VARIABLE, PLACEHOLDER)
