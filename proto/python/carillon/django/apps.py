import importlib

from django.apps import AppConfig


class CarillonConfig(AppConfig):
    name = "carillon.django"
    label = "carillon"

    def ready(self) -> None:
        # Django registers the checks of task backends only when this package is imported.
        importlib.import_module("django.tasks")
