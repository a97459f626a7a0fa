# A global table in the regions of 'evenkeel start --regions us-east-1,eu-west-1,us-west-2'.
terraform {
  required_providers {
    aws = { source = "registry.terraform.io/hashicorp/aws" }
  }
}

variable "replicas" {
  type    = list(string)
  default = ["eu-west-1"]
}

resource "aws_dynamodb_table" "orders" {
  name             = "orders"
  billing_mode     = "PAY_PER_REQUEST"
  hash_key         = "p"
  stream_enabled   = true
  stream_view_type = "NEW_AND_OLD_IMAGES"
  tags             = { team = "shop" }

  attribute {
    name = "p"
    type = "S"
  }

  ttl {
    enabled        = true
    attribute_name = "expires"
  }

  dynamic "replica" {
    for_each = var.replicas
    content {
      region_name    = replica.value
      propagate_tags = true
    }
  }
}
