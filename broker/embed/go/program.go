package cluster

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"strings"
)

// Error is a call that was refused, or whose effect could not be proved.
type Error struct {
	// Code is for programs: node-unknown, stream-not-found, not-ready-in-time, …
	Code string
	// Message says what happened and what to do. Its words may change.
	Message string
}

func (e *Error) Error() string { return e.Message }

// program is the command that runs Jetlab, with its first arguments.
type program []string

func findJetlab() (program, error) {
	// Without --no-install, npx would download any package of this name.
	choices := []program{{"jetlab"}, {"npx", "--no-install", "jetlab"}}
	missing := "There is no jetlab in PATH."
	if named := strings.TrimSpace(os.Getenv("JETLAB")); named != "" {
		choices = []program{{named}, strings.Fields(named)}
		missing = "There is no program " + named + ", which JETLAB names."
	}
	for _, choice := range choices {
		if _, err := exec.LookPath(choice[0]); err == nil {
			return choice, nil
		}
	}
	return nil, &Error{"jetlab-not-found", missing + " Install Jetlab, or set JETLAB to its command."}
}

func (p program) command(arguments ...string) *exec.Cmd {
	command := exec.Command(p[0], p[1:]...)
	command.Args = append(append(command.Args, "--json"), arguments...)
	for _, variable := range os.Environ() {
		// With this variable, commands would go to other servers.
		if !strings.HasPrefix(variable, "JETLAB_CONTEXT=") {
			command.Env = append(command.Env, variable)
		}
	}
	return command
}

// ask runs a command and reads its answer. A fault without a proof has both an answer and the exit code 1.
func (p program) ask(answer any, arguments ...string) error {
	command := p.command(arguments...)
	var stderr bytes.Buffer
	command.Stderr = &stderr
	output, failure := command.Output()
	err := json.Unmarshal(output, answer)
	if err == nil {
		return nil
	}
	if failure != nil {
		err = failure
	}
	return errorOf(stderr.String() + "\n" + err.Error())
}

func errorOf(output string) *Error {
	for line := range strings.SplitSeq(output, "\n") {
		var told struct {
			Error *struct{ Code, Message, Help string }
		}
		if json.Unmarshal([]byte(line), &told) == nil && told.Error != nil {
			return &Error{told.Error.Code, told.Error.Message + " " + told.Error.Help}
		}
	}
	return &Error{"jetlab-failed", strings.TrimSpace("Jetlab gave no answer. Is it installed? " + output)}
}
