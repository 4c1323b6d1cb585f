import Glibc
import Sandbox

// The smallest program that can run as a supervisor. Tests start it instead of clusterd.
exit(SupervisorMain.run(CommandLine.arguments) ?? 64)
