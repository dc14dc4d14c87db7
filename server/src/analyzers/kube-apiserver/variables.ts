import { PLACEHOLDER } from '../../yaml/placeholder.ts'

const VARIABLE = /\$\([\w.-]+\)|\$\{[^{}]*\}|\$[A-Z_]\w*/g

/** The kubelet replaces $(NAME), and clusterctl, Terraform and envsubst the other forms, so their values are unknown. */
export const variablesToPlaceholders = (text: string): string => text.replace(VARIABLE, PLACEHOLDER)
