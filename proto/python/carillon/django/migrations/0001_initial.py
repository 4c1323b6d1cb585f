from django.db import migrations, models


class Migration(migrations.Migration):
    initial = True
    operations = [
        migrations.CreateModel(
            name="UnsentTask",
            fields=[
                ("id", models.CharField(primary_key=True, max_length=64, serialize=False)),
                ("owner", models.CharField(max_length=255)),
                ("job", models.CharField(max_length=255)),
                ("request", models.BinaryField()),
                ("tries", models.IntegerField(default=0)),
                ("next_try", models.DateTimeField(null=True, db_index=True)),
                ("error", models.TextField(default="")),
            ],
        )
    ]
