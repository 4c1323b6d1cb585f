import ArgumentParser
import Glibc
import RaftScripts

/// `simulate core`: lets external checkers drive Raft cores with commands.
struct CoreScript: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "core",
    abstract: "Drive Raft cores with commands from standard input, one JSON object per line.",
    discussion: """
      The cores' actions and messages are printed as JSON objects, one per line. The command \
      'status' prints the full state of each node. \
      docs/internals/histories.md#interfaces-for-external-checkers lists the commands and the \
      output. The output is deterministic: the same input gives the same output, byte for byte.

      Exit status: 0 on success, 64 for an invalid command line, 65 if an input line is invalid \
      or cannot be run.
      """)

  @Flag(help: "Also print each change of a core's state, with its cause.")
  var trace = false

  func run() throws {
    var script = JSONScript(traces: trace)
    while let line = readLine() {
      do throws(JSONScript.Failure) {
        for line in try script.run(line) { print(line) }
        // A program that drives this command through a pipe waits for the response.
        fflush(nil)
      } catch {
        fflush(nil)
        let text = "simulate core: \(error)\n"
        unsafe _ = write(STDERR_FILENO, text, text.utf8.count)
        throw ExitCode(65)
      }
    }
  }
}
