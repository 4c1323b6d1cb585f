from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("carillon", "0001_initial")]
    operations = [
        migrations.CreateModel(
            name="DeduplicatedTask",
            fields=[
                ("id", models.CharField(primary_key=True, max_length=64, serialize=False)),
                ("owner", models.CharField(max_length=255)),
                ("execution", models.CharField(max_length=64, db_index=True)),
                ("next_check", models.DateTimeField(db_index=True)),
            ],
        )
    ]
