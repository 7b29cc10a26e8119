export const SHELLS = ['bash', 'zsh', 'fish', 'powershell'] as const;
export type Shell = (typeof SHELLS)[number];

/**
 * The environment variable in which a completion script passes the command line, up to the cursor. An argument would
 * not work, because Windows PowerShell changes the quotes in arguments.
 */
export const LINE_VARIABLE = 'JETLAB_COMPLETE_LINE';

/** For each shell: its start-up file, and the line to add there so that the completion script is loaded. */
export const SET_UP: Record<Shell, { file: string; line: string }> = {
  bash: { file: '~/.bashrc', line: 'eval "$(jetlab completion bash)"' },
  zsh: { file: '~/.zshrc', line: 'eval "$(jetlab completion zsh)"' },
  fish: { file: 'config.fish', line: 'jetlab completion fish | source' },
  powershell: { file: '$PROFILE', line: 'jetlab completion powershell | Out-String | Invoke-Expression' },
};

/**
 * The completion script of each shell. It asks `jetlab completion` for the candidates, one on each line, and completes
 * file names if there are none. The candidates include names from servers, so each script inserts them quoted and
 * never evaluates them.
 */
export const SCRIPTS: Record<Shell, string> = {
  bash: `_jetlab() {
  local line=\${COMP_LINE:0:COMP_POINT} candidate
  # Bash replaces only what follows the last colon or equals sign of a word.
  local word=\${line##* }
  local kept=\${word%"$2"}
  COMPREPLY=()
  while IFS= read -r candidate; do
    COMPREPLY+=("$(printf %q "\${candidate#"$kept"}")")
  done < <(${LINE_VARIABLE}=$line jetlab completion bash 2>/dev/null </dev/null)
}
complete -o default -F _jetlab jetlab`,

  zsh: `(( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
_jetlab() {
  local -a candidates
  candidates=(\${(f)"$(${LINE_VARIABLE}="$words[1,CURRENT]" jetlab completion zsh 2>/dev/null </dev/null)"})
  if (( $#candidates )); then compadd -a candidates; else _files; fi
}
compdef _jetlab jetlab`,

  fish: `function __jetlab_candidates
    set -l line (commandline --current-process --cut-at-cursor | string collect)
    ${LINE_VARIABLE}=$line jetlab completion fish 2>/dev/null </dev/null | string match --regex '.+'
    or __fish_complete_path (commandline --current-token --cut-at-cursor)
end
complete --command jetlab --no-files --arguments '(__jetlab_candidates)'`,

  powershell: `Register-ArgumentCompleter -Native -CommandName jetlab -ScriptBlock {
  param($word, $command, $cursor)
  $length = $cursor - $command.Extent.StartOffset
  $env:${LINE_VARIABLE} = $command.Extent.Text.PadRight($length).Substring(0, $length)
  try { $candidates = jetlab completion powershell 2>$null } finally { $env:${LINE_VARIABLE} = $null }
  foreach ($candidate in $candidates) {
    $escaped = [Management.Automation.Language.CodeGeneration]::EscapeSingleQuotedStringContent($candidate)
    $text = if ($candidate -match '^[\\w./:=-]+$') { $candidate } else { "'$escaped'" }
    [Management.Automation.CompletionResult]::new($text, $candidate, 'ParameterValue', $candidate)
  }
}`,
};
