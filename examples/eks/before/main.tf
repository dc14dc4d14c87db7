module "eks" {
  source  = "terraform-aws-modules/eks/aws"
  version = "~> 21.0"
  name    = "shop"

  access_entries = {
    developer = {
      principal_arn     = "arn:aws:iam::111122223333:role/developer"
      kubernetes_groups = ["developers"]
    }
  }
}
