import ControlMain
import Glibc
import Sandbox

// `module run` starts this binary again as the handler's supervisor, which must have no threads.
if let status = SupervisorMain.run(CommandLine.arguments) { exit(status) }
Control.runWatchedCommand()

exit(await Control.run(Array(CommandLine.arguments.dropFirst())))
