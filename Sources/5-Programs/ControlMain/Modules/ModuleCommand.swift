internal import ArgumentParser
internal import Control

struct ModuleCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "module",
    abstract: "Manage modules, which are bundles of handlers with a manifest.",
    subcommands: CommandList.module(run: ModuleRun.self),
    defaultSubcommand: CommandList.moduleDefault, aliases: ["modules"])
}
