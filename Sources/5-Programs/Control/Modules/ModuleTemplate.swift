internal import ArgumentParser
internal import Functions
internal import Units

/// The files of a new module: a job that emits a greeting event, and a listener that handles it.
struct ModuleTemplate {
  enum Language: String, ExpressibleByArgument, CaseIterable {
    case ts, python, sh
  }

  let name: String
  let language: Language

  /// The job's name. It starts with the module's name, because job names are unique in a cluster.
  var job: String { "\(stem)-hello" }
  private var stem: String { String(name.prefix(100)).replacing(".", with: "-") }
  private var event: String { "\(stem).greeted" }

  var files: [(path: String, text: String)] {
    let ending = language == .python ? "py" : language.rawValue
    let sources = [
      ("jobs/hello.\(ending)", hello + "\n"), ("events/on-greeted.\(ending)", listener + "\n"),
    ]
    let handlers = sources.map { $0.0 + (language == .python ? "#run" : "") }
    let types = language == .sh ? [] : [Launcher.types(of: language == .ts ? .typescript : .python)]
    return [(ModuleManifest.fileName, manifest(handlers) + "\n")] + sources
      + types.map { ($0.name, $0.text) }
      + (language == .ts ? [("tsconfig.json", tsconfig + "\n")] : [])
  }

  private func manifest(_ handlers: [String]) -> String {
    """
    {
      "name": "\(name)",
      "version": "0.1.0",
      "capabilities": {
        "jobs": {
          "handlers": [
            {"name": "\(job)", "handler": "\(handlers[0])", "timeout": "1m", "config": {"greeting": "hello"}}
          ]
        },
        "events": {
          "listeners": [
            {"name": "\(stem)-on-greeted", "event": "\(event)", "handler": "\(handlers[1])"}
          ],
          "emitters": [{"event": "\(event)", "description": "Somebody was greeted"}]
        }
      }
    }
    """
  }

  private var hello: String {
    switch language {
    case .ts:
      """
      import type { Context } from "carillon-handler";

      export default async function (context: Context<{ name?: string }, { greeting: string }>) {
        const name = context.payload.name ?? "world";
        context.log(`${context.config.greeting}, ${name}`);
        context.emit("\(event)", { name });
        return { greeted: name };
      }
      """
    case .python:
      """
      from carillon_handler import Context


      def run(context: Context) -> dict:
          name = context.payload.get("name", "world")
          context.log(f"{context.config['greeting']}, {name}")
          context.emit("\(event)", {"name": name})
          return {"greeted": name}
      """
    case .sh:
      """
      #!/bin/sh
      # The payload is on standard input, events go to descriptor 4, and the result to descriptor 3.
      set -eu
      echo "hello, world"
      echo '{"name": "\(event)", "payload": {"name": "world"}}' >&4
      echo '{"greeted": "world"}' >&3
      """
    }
  }

  private var listener: String {
    switch language {
    case .ts:
      """
      import type { Context } from "carillon-handler";

      export default async function (context: Context<{ name: string }>) {
        context.log(`${context.event?.name}: ${context.payload.name}`);
      }
      """
    case .python:
      """
      from carillon_handler import Context


      def run(context: Context) -> None:
          context.log(f"{context.event and context.event.name}: {context.payload.get('name')}")
      """
    case .sh:
      """
      #!/bin/sh
      set -eu
      echo "$CARILLON_EVENT_NAME: $(cat)"
      """
    }
  }

  /// The configuration for editors and `tsc`. The worker does not check types.
  private var tsconfig: String {
    """
    {
      "compilerOptions": {
        "strict": true,
        "noEmit": true,
        "target": "es2022",
        "module": "esnext",
        "moduleResolution": "bundler",
        "esModuleInterop": true,
        "isolatedModules": true
      }
    }
    """
  }
}
