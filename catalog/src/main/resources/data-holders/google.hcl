# repo:GoogleCloudPlatform/magic-modules@d57784406a44:mmv1/products
# repo:GoogleCloudPlatform/magic-modules@d57784406a44:mmv1/third_party/terraform/website/docs/r

holder "google_firestore_database" {
  kept {
    when    = !set(deletion_policy)
    because = "without a deletion_policy, Terraform abandons the database"
  }
}

holder "google_sql_database_instance" "google_sql_database" "google_spanner_database" "google_alloydb_cluster" "google_firestore_database" "google_bigquery_dataset" "google_redis_instance" "google_redis_cluster" "google_memorystore_instance" "google_pubsub_subscription" "google_storage_bucket" "google_filestore_instance" "google_compute_disk" "google_compute_region_disk" {
  kept {
    when    = deletion_policy == "ABANDON"
    because = "its deletion_policy is ABANDON"
  }
  refused {
    when    = deletion_policy == "PREVENT"
    because = "its deletion_policy is PREVENT"
  }
}

# ---- Databases

holder "google_sql_database_instance" {
  when = !set(master_instance_name)

  refused {
    when    = settings.deletion_protection_enabled
    because = "deletion_protection_enabled is on"
  }
}

holder "google_sql_database_instance" "google_spanner_database" "google_alloydb_cluster" {
  refused {
    when    = or(deletion_protection, true)
    because = set(deletion_protection) ? "deletion_protection is on" : "deletion_protection is on by default"
  }
}

holder "google_spanner_database" {
  refused {
    when    = enable_drop_protection
    because = "enable_drop_protection is on"
  }
}

holder "google_firestore_database" {
  refused {
    when    = delete_protection_state == "DELETE_PROTECTION_ENABLED"
    because = "its delete_protection_state is enabled"
  }
}

holder "google_bigquery_dataset" {
  refused {
    when    = !or(delete_contents_on_destroy, false)
    because = "without delete_contents_on_destroy, only an empty dataset can be deleted"
    certain = false
  }
}

holder "google_sql_database_instance" "google_sql_database" "google_spanner_database" "google_alloydb_cluster" "google_firestore_database" "google_bigquery_dataset" "google_redis_instance" "google_redis_cluster" "google_memorystore_instance" {
  takeover = "Export the data after the writes have stopped, and import it into the second resource."
}

# ---- Memorystore

holder "google_redis_instance" {
  refused {
    when    = deletion_protection
    because = "deletion_protection is on"
  }
}

holder "google_redis_cluster" "google_memorystore_instance" {
  refused {
    when    = or(deletion_protection_enabled, true)
    because = set(deletion_protection_enabled) ? "deletion_protection_enabled is on" : "deletion_protection_enabled is on by default"
  }
}

# ---- Messages, buckets, disks and file systems

holder "google_pubsub_subscription" {
  takeover = "Let the consumers read both subscriptions until the first one has no older messages."
}

holder "google_storage_bucket" {
  takeover = "Copy the files into the second resource."

  refused {
    when    = !or(force_destroy, false)
    because = "without force_destroy, only an empty bucket can be deleted"
    certain = false
  }
  deleted {
    when    = true
    because = "force_destroy deletes all its objects"
  }
}

holder "google_filestore_instance" {
  # Only adding or removing the block around it replaces the instance.
  in_place = ["initial_replication.role"]

  takeover = "Copy the files into the second resource."

  refused {
    when    = deletion_protection_enabled
    because = "deletion_protection_enabled is on"
  }
}

holder "google_compute_disk" "google_compute_region_disk" {
  takeover = "Create the second disk from a snapshot that is taken after the writes have stopped."

  deleted {
    when     = create_snapshot_before_destroy
    because  = "only a final snapshot remains"
    snapshot = true
  }
}
